using PlanetarySurvival.Engine;
using UnityEngine;

/// <summary>
/// Resumes the stored login, or else creates the account and logs in, and then connects. It repeats a step that the network or a sleep has
/// interrupted.
/// </summary>
public sealed class PlanetaryLogin
{
    private const double RetrySeconds = 3;

    private readonly PlanetaryClient _client;
    private readonly string _name;
    private readonly string _password;
    private readonly string _tokenKey;
    private Step _step;
    private uint _request;
    private double _startAt;

    public PlanetaryLogin(PlanetaryClient client, string gateway, string name, string password)
    {
        _client = client;
        _name = name;
        _password = password;
        _tokenKey = $"Planetary refresh token of {name} at {gateway}";
        _step = Token == "" ? Step.Create : Step.Resume;
    }

    private enum Step { Resume, Create, LogIn, Connect }

    // PlayerPrefs are not encrypted. A game should use the platform's key store, and Client.SignIn in place of a password.
    private string Token => PlayerPrefs.GetString(_tokenKey, "");

    public void Update()
    {
        if (Time.unscaledTimeAsDouble < _startAt)
            return;

        _startAt = double.PositiveInfinity;
        if (_step == Step.Connect)
            _client.Connect();
        else if (_step == Step.Resume)
            _request = _client.ResumeLogin(_name, Token);
        else
            _request = _step == Step.Create ? _client.CreateAccount(_name, _password) : _client.LogIn(_name, _password);
    }

    public void Handle(in ClientEvent e)
    {
        switch (e.Kind)
        {
            case EventKind.RefreshToken:
                // Saved at once, because Android kills a suspended app without notice.
                PlayerPrefs.SetString(_tokenKey, e.Text.ToString());
                PlayerPrefs.Save();
                break;
            case EventKind.RequestDone when e.Number == _request:
                Continue(e.Failure, e.Text.ToString());
                break;
            case EventKind.State when e.State == State.Failed && (e.Reason == Reason.GatewayUnreachable || e.Reason == Reason.GatewayBusy):
                Schedule(Step.Connect, RetrySeconds);
                break;
        }
    }

    private void Continue(Failure failure, string text)
    {
        switch (failure)
        {
            case Failure.None:
            case Failure.NameTaken:
                Schedule(_step == Step.Create ? Step.LogIn : Step.Connect, 0);
                break;
            case Failure.Unauthorized when _step == Step.Resume:
                Schedule(Step.Create, 0);
                break;
            case Failure.Unreachable:
            case Failure.Unavailable:
            case Failure.TooManyRequests:
                Debug.LogWarning(text);
                Schedule(_step, RetrySeconds);
                break;
            default:
                Debug.LogError(text);
                break;
        }
    }

    private void Schedule(Step step, double seconds)
    {
        _step = step;
        _startAt = Time.unscaledTimeAsDouble + seconds;
    }
}
