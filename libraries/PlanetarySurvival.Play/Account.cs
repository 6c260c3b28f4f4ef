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

            if (request is Block(var name, var isBlocked))
                Notice(await (isBlocked ? login.BlockAsync(name) : login.UnblockAsync(name)), name, isBlocked, "blocked");
            if (request is Befriend(var friend, var isFriend))
                Notice(await (isFriend ? login.AddFriendAsync(friend) : login.RemoveFriendAsync(friend)), friend, isFriend, "your friend");

            post(new { Type = "lists", Blocked = await login.GetBlockedAsync(), Friends = await login.GetFriendsAsync() });
        }
        catch (GatewayException problem)
        {
            Notice(problem.Transient ? $"{problem.Message} Try again in a moment." : problem.Detail ?? problem.Message);
        }
        catch (ArgumentException problem)
        {
            Notice(problem.Message);
        }
    }

    private void Notice(bool isFound, string name, bool isListed, string state) =>
        Notice(isFound ? $"{name} is {(isListed ? "" : "no longer ")}{state}." : $"{name} was not found.");

    private void Notice(string text) => post(new { Type = "notice", Text = text });
}
