using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Approvers;

/// <summary>Who has signed in. A session reads and proposes; every signature takes a touch of its own. A restart ends them all.</summary>
internal sealed class PhoneSessions(TimeProvider time)
{
    public static readonly TimeSpan Life = TimeSpan.FromHours(8);
    public static readonly TimeSpan ChallengeLife = TimeSpan.FromMinutes(5);

    private const int NonceLength = 16;

    // Challenges carry their own proof, so strangers who ask for them fill no table.
    private readonly byte[] _sealingKey = RandomNumberGenerator.GetBytes(32);
    private readonly ConcurrentDictionary<Hash256, Session> _byChallenge = new();

    /// <summary>What a passkey signs to get in. Its tag keeps it from being an approval.</summary>
    public byte[] NewChallenge() =>
        Sealed(
            Tagged.Statement(
                "sign-in",
                new WireWriter()
                    .Fixed(RandomNumberGenerator.GetBytes(NonceLength))
                    .Time(DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds()))
                    .Written
            )
        );

    /// <summary>The token of a new session; null unless the challenge is this host's, fresh, and unused.</summary>
    /// <param name="passkey">The listed passkey that has signed the challenge.</param>
    /// <param name="challenge">What it signed.</param>
    public string? Open(OwnPasskey passkey, byte[] challenge)
    {
        var now = time.GetUtcNow();
        foreach (var ended in _byChallenge.Where(entry => entry.Value.Ends <= now))
            _byChallenge.TryRemove(ended);

        var token = RandomNumberGenerator.GetHexString(64, lowercase: true);
        var session = new Session(HashOf(token), passkey, now + Life);
        return IsFresh(challenge, now) && _byChallenge.TryAdd(Hash256.Sha256(challenge), session) ? token : null;
    }

    /// <summary>The passkey that opened a session; null where there is no such session now.</summary>
    public OwnPasskey? Find(string token)
    {
        var hash = HashOf(token);
        return _byChallenge.Values.FirstOrDefault(session => session.Token == hash && time.GetUtcNow() < session.Ends)?.Passkey;
    }

    private static Hash256 HashOf(string token) => Hash256.Sha256(Encoding.UTF8.GetBytes(token));

    private byte[] Sealed(ReadOnlySpan<byte> statement) => [.. statement, .. HMACSHA256.HashData(_sealingKey, statement)];

    private bool IsFresh(ReadOnlySpan<byte> challenge, DateTimeOffset now)
    {
        var statement = challenge[..Math.Max(0, challenge.Length - HMACSHA256.HashSizeInBytes)];
        return CryptographicOperations.FixedTimeEquals(challenge, Sealed(statement))
            && now - new WireReader(statement[^sizeof(ulong)..]).Time() <= ChallengeLife;
    }

    private sealed record Session(Hash256 Token, OwnPasskey Passkey, DateTimeOffset Ends);
}
