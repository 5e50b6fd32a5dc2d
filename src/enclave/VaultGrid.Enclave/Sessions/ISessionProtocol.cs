using System.Security.Cryptography;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>
/// A protocol that runs in sessions: what the session table needs of it. All else it does through <see cref="ISessionParty"/>.
/// </summary>
internal interface ISessionProtocol
{
    /// <summary>Its name in headers.</summary>
    string Name { get; }

    /// <summary>
    /// Whether it runs with a kind of key. A protocol that doesn't sign, and so is in no row of <see cref="KeyKinds"/>, says so here.
    /// </summary>
    bool Accepts(KeyKind kind) => kind.Protocol() == Name;

    /// <summary>False where a session never takes a request, and so is no presignature although it is opened as one.</summary>
    bool Signs => true;

    /// <summary>Opens this enclave's part with a key that it <see cref="Accepts"/>.</summary>
    /// <param name="key">The key that the header names.</param>
    /// <param name="header">The session, checked.</param>
    /// <param name="place">This enclave's place.</param>
    /// <param name="approved">What may be signed; null for a session that is prepared.</param>
    /// <param name="random">A cryptographic generator.</param>
    /// <returns>
    /// The first step and what it uses, which is kept until the part is over; or a refusal, before any secret is at stake.
    /// </returns>
    Outcome<SessionOpening> Open(VaultKey key, SessionHeader header, int place, ApprovedMessage? approved, RandomNumberGenerator random);
}

/// <summary>An opened part.</summary>
/// <param name="First">The first step.</param>
/// <param name="Uses">A lease of the key's secret; given back when the part is over.</param>
internal readonly record struct SessionOpening(SessionStep First, IDisposable Uses);
