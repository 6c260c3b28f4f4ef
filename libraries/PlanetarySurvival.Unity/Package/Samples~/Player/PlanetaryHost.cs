using PlanetarySurvival.Engine;
using UnityEngine;

/// <summary>What the samples share: a client, its login and its scenery. A sample adds the input and the view.</summary>
public abstract class PlanetaryHost : MonoBehaviour
{
    // Floats resolve a tenth of a millimetre this far from the origin.
    private const float OriginMetresMax = 1000;

    public string Gateway = "http://127.0.0.1:8080";
    public string PlayerName = "ada";
    public string Password = "a long password";
    [Tooltip("NAME.manifest.json from 'ops game export'; optional")] public TextAsset Manifest;
    [Tooltip("Replaces the sample's material; optional")] public Material Ground;
    [Tooltip("Drawn for each other player in place of a capsule; optional")] public Mesh Figure;

    private PlanetaryHttp _http;
    private PlanetaryLogin _login;

    protected PlanetaryClient Client { get; private set; }

    protected PlanetaryScenery Scenery { get; private set; }

    protected PlanetaryBatches Batches { get; private set; }

    /// <summary>Stands upright on the planet where the player is, and otherwise changes only with <see cref="Turn"/>.</summary>
    protected Quaternion Upright { get; private set; } = Quaternion.identity;

    protected virtual Option Options => Option.None;

    // Not in Start: OnEnable runs again after a domain reload.
    protected virtual void OnEnable()
    {
        // Android has no TLS for the library, so Unity performs the requests.
        Client = new PlanetaryClient(Gateway, Manifest ? Manifest.text : null, Options | Option.HostHttp | Option.Scenery);
        _http = new PlanetaryHttp(Client);
        _login = new PlanetaryLogin(Client, Gateway, PlayerName, Password);
        Scenery = new PlanetaryScenery(Client, Ground, Figure);
        Batches = new PlanetaryBatches(Client);
    }

    protected virtual void OnDisable()
    {
        Batches?.Dispose();
        Scenery?.Dispose();
        _http?.Dispose();
        Client?.Dispose();
    }

    /// <summary>Runs and draws one frame. Returns whether the player is in the world.</summary>
    protected bool Advance(in Controls controls, out PlayerView player)
    {
        _http.Update();
        _login.Update();

        // Unity advances this time by the intervals at which frames are shown, not by those at which scripts run.
        Client.Update(controls, Time.unscaledTimeAsDouble);
        while (Client.NextEvent(out var next))
            Handle(next);

        player = Client.Player;
        if (player.PlanetRadius == 0)
            return false;

        if (player.Feet.ToUnity().magnitude > OriginMetresMax)
        {
            var shift = Client.Recentre().ToUnity();
            Scenery.Shift(shift);
            Batches.Shift(shift);
            player = Client.Player;
        }

        var up = player.Avatar.Body.Rotation.ToUnity() * Vector3.up;
        var forward = Upright * Vector3.forward;
        Vector3.OrthoNormalize(ref up, ref forward);
        Upright = Quaternion.LookRotation(forward, up);
        Scenery.Draw();
        Batches.Draw();
        return true;
    }

    protected void Turn(float degrees) => Upright *= Quaternion.Euler(0, degrees, 0);

    protected void Dig(Vector3 from, Vector3 direction, Hand hand)
    {
        var ray = new TerrainRay { From = from.ToPlanetary(), Direction = direction.ToPlanetary(), Length = 5 };
        if (Client.Raycast(ray, out var hit))
            Client.Act(new BuiltInAction { Kind = ActKind.Dig, Hand = hand, Place = hit.Position, Radius = 1 });
    }

    private void Handle(in ClientEvent e)
    {
        _login.Handle(e);
        Scenery.Handle(e);
        Batches.Handle(e);
        if (e.Kind == EventKind.Http)
            _http.Start(e.Number, e.Http);
        if (e.Kind == EventKind.State)
            Debug.Log($"{e.State}. {e.Text}");
    }
}
