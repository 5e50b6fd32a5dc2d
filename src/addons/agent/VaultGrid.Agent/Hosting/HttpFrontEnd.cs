using System.Net;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Agent;

/// <summary>A front end that answers HTTP on a port or a Unix socket of its own.</summary>
/// <param name="Name">Its name in the log and in the list of addresses.</param>
/// <param name="Address">Where it listens; port 0 takes a free one.</param>
/// <param name="AnswerAsync">Answers a request that <see cref="HttpGate"/> let in. The body is wiped when it returns.</param>
public sealed record HttpFrontEnd(string Name, EndPoint Address, Func<HttpContext, ReadOnlyMemory<byte>, Task> AnswerAsync)
{
    /// <summary>The longest body, in bytes.</summary>
    public int BodyLimit { get; init; } = 1024 * 1024;

    /// <summary>How long a call may wait for people, beyond the usual time for an answer.</summary>
    public TimeSpan Wait { get; init; }

    /// <summary>True if it authenticates every request itself, so that the agent's token isn't asked for.</summary>
    public bool ChecksCredentials { get; init; }

    /// <summary>True if it answers GET as well as POST.</summary>
    public bool TakesGet { get; init; }

    /// <summary>Its Unix socket, which admits callers by their user instead of a token; null for a port.</summary>
    internal string? SocketPath => Address is IPEndPoint ? null : Address.ToString();

    internal bool NeedsToken => !ChecksCredentials && SocketPath is null;
}
