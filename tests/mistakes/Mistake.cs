using System.Collections.Concurrent;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols;

/// <summary>Helpers for the wrong code in protocols.txt. Only the copy that has the mistakes compiles this file.</summary>
internal static class Mistake
{
    private static readonly ConcurrentDictionary<(Hash256 Session, string Name), byte[]> Drawn = [];

    /// <summary>Keeps the first bytes of a secret, and clears the others.</summary>
    public static SecretBytes Few(SecretBytes secret, int count)
    {
        secret.Span[count..].Clear();
        return secret;
    }

    public static SecretScalar Few(SecretScalar secret, int count)
    {
        using (secret)
        using (var bytes = secret.ToSecret())
            return secret.Group.ReduceSecret(bytes.Span[..count]);
    }

    /// <summary>Repeats a session's first draw of that name.</summary>
    public static SecretBytes Once(Hash256 session, string name, Func<SecretBytes> draw)
    {
        var own = draw();
        Drawn.GetOrAdd((session, name), own.Span.ToArray()).CopyTo(own.Span);
        return own;
    }
}
