using System.Net;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Agent;

/// <summary>A front end that answers POST requests on a port of its own.</summary>
/// <param name="Name">Its name in the log and in the list of addresses.</param>
/// <param name="Address">Where it listens; port 0 takes a free one.</param>
/// <param name="AnswerAsync">Answers a request that <see cref="HttpGate"/> let in. The body is wiped when it returns.</param>
public sealed record HttpFrontEnd(string Name, IPEndPoint Address, Func<HttpContext, ReadOnlyMemory<byte>, Task> AnswerAsync)
{
    /// <summary>The longest body, in bytes.</summary>
    public int BodyLimit { get; init; } = 1024 * 1024;

    /// <summary>How long a call may wait for people, beyond the usual time for an answer.</summary>
    public TimeSpan Wait { get; init; }

    /// <summary>True if it authenticates every request itself, so that the agent's token isn't asked for.</summary>
    public bool ChecksCredentials { get; init; }
}
