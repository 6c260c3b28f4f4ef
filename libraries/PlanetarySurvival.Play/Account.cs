using PlanetarySurvival.Client;

namespace PlanetarySurvival.Play;

/// <summary>The requests that go to the gateway. They run in the background, and post their result or a notice.</summary>
internal sealed class Account(PlayerLogin login, Action<object> post)
{
    public async Task HandleAsync(AccountRequest request)
    {
        try
        {
            if (request is ReturnToSpawn)
            {
                var answer = await login.ReturnToSpawnAsync();
                post(new { Type = "returning", answer.IsAccepted, Seconds = answer.TimeLeft.TotalSeconds });
                return;
            }

            if (request is Block block)
            {
                var isFound = await (block.IsBlocked ? login.BlockAsync(block.Name) : login.UnblockAsync(block.Name));
                Notice(!isFound ? $"{block.Name} was not found." : $"{block.Name} is {(block.IsBlocked ? "blocked" : "no longer blocked")}.");
            }

            post(new { Type = "blocked", Names = await login.GetBlockedAsync() });
        }
        catch (Exception problem) when (problem is GatewayException or ArgumentException)
        {
            Notice(problem.Message);
        }
    }

    private void Notice(string text) => post(new { Type = "notice", Text = text });
}
