using System;
using System.Collections.Generic;
using System.Text;
using PlanetarySurvival.Engine;
using UnityEngine;
using UnityEngine.Networking;

/// <summary>Performs the client's requests to the gateway.</summary>
public sealed class PlanetaryHttp : IDisposable
{
    private const string Remedy =
        "For an http:// gateway on another machine, set 'Allow downloads over HTTP' in Project Settings > Player > Other Settings.";

    private readonly PlanetaryClient _client;
    private readonly List<(uint Number, UnityWebRequest Request)> _open = new List<(uint, UnityWebRequest)>();

    public PlanetaryHttp(PlanetaryClient client) => _client = client;

    public void Start(uint number, in HttpCall call)
    {
        var authorization = call.Authorization.ToString();
        var body = call.Body.ToString();
        var request = new UnityWebRequest(call.Url.ToString(), call.Method.ToString());
        request.downloadHandler = new DownloadHandlerBuffer();
        request.timeout = 15;
        if (authorization != "")
            request.SetRequestHeader("Authorization", authorization);
        if (body != "")
            request.uploadHandler = new UploadHandlerRaw(Encoding.UTF8.GetBytes(body)) { contentType = "application/json" };

        try
        {
            request.SendWebRequest();
            _open.Add((number, request));
        }
        catch (InvalidOperationException refusal)
        {
            // Unity's InsecureHttpOption forbids the request.
            request.Dispose();
            Debug.LogError($"{refusal.Message}. {Remedy}");
            Fail(number, refusal.Message);
        }
    }

    public void Update()
    {
        for (var i = _open.Count - 1; i >= 0; i--)
        {
            var (number, request) = _open[i];
            if (!request.isDone)
                continue;

            _open.RemoveAt(i);
            using (request)
                Answer(number, request);
        }
    }

    public void Dispose()
    {
        foreach (var (_, request) in _open)
            request.Dispose();
        _open.Clear();
    }

    private void Answer(uint number, UnityWebRequest request)
    {
        var retryAfter = int.TryParse(request.GetResponseHeader("Retry-After"), out var seconds) ? seconds : 0;
        if (request.result == UnityWebRequest.Result.Success || request.result == UnityWebRequest.Result.ProtocolError)
            _client.AnswerHttp(number, (int)request.responseCode, retryAfter, request.downloadHandler.data);
        else
            Fail(number, request.error);
    }

    private void Fail(uint number, string why) => _client.AnswerHttp(number, 0, 0, Encoding.UTF8.GetBytes(why));
}
