using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>
/// A key with rules, and the store of its limits and delays: a vault's key (<see cref="RuledVaultKey"/>), or a user's on an isolated node.
/// </summary>
internal interface IRuledKey
{
    /// <summary>Its name in refusals.</summary>
    string Name { get; }

    /// <summary>The rules in force.</summary>
    PolicyRules Rules { get; }

    /// <summary>How many approvals a permit needs that names no group.</summary>
    int Quorum { get; }

    /// <summary>The requests that wait for a permit's delay.</summary>
    WaitingRequests Waiting { get; }

    /// <summary>The public key at a path, as its verifiers have it.</summary>
    Outcome<byte[]> SignerAt(DerivationPath path);

    /// <summary>Decides the claim at the store's time and, if it is admitted, counts the signature under its limits.</summary>
    Outcome<RuleVerdict> Reserve(SigningReading reading, RuleSettlement settlement, RuleClaim claim);

    /// <summary>Stores that delays of a request have begun.</summary>
    Outcome<Done> BeginWaiting(Hash256 request, Func<WaitingRequests, WaitingRequests> add);
}
