using System.Reflection;

namespace VaultGrid.Enclave.Tests;

/// <summary>An enclave in this process, without a socket.</summary>
internal sealed class CorePort(EnclaveCore core) : IEnclavePort
{
    /// <summary>What the enclave knows, for tests that reach into its memory.</summary>
    public VaultState State => Vault.State;

    /// <summary>Its time.</summary>
    public EnclaveClock Clock => Vault.Clock;

    /// <summary>What asks policies' rules.</summary>
    public RuleGate Rules => Keys.Rules;

    /// <summary>What it does with keys of clusters.</summary>
    public KeyModule Keys => Module<KeyModule>();

    /// <summary>What all its modules use.</summary>
    public EnclaveServices Services => Field<EnclaveServices>(Module<SessionModule>(), "_services");

    /// <summary>What checks plans of sessions.</summary>
    public SessionGate Sessions => new(Services.Peers, Services.SessionKeys);

    /// <summary>Its ceremonies, for tests of what two threads do there at once.</summary>
    public CeremonyTable Ceremonies => Module<CeremonyModule>().Table;

    /// <summary>One of them.</summary>
    public LiveCeremony Ceremony(Hash256 id) => FindCeremony(id)!;

    /// <summary>One of them, or null.</summary>
    public LiveCeremony? FindCeremony(Hash256 id) =>
        Field<Dictionary<Hash256, LiveCeremony>>(Ceremonies, "_ceremonies").GetValueOrDefault(id);

    /// <summary>
    /// The version that this enclave has voted for in a ceremony; null where it has not, or has not been asked since it started.
    /// </summary>
    public static KeyVersion? VotedFor(LiveCeremony ceremony) =>
        ceremony is LiveDealing && Field<bool>(ceremony, "_isVoting") ? Field<KeyVersion?>(ceremony, "_version") : null;

    public SealedVault Vault => Field<SealedVault>(core, "_vault");

    /// <summary>Brings the enclave into a state that takes long to come to by calls.</summary>
    public void Change(Func<VaultState, VaultState> change) =>
        Assert.Null(Vault.Change(state => (Outcome<Step<Done>>)new Step<Done>(change(state), default), null).Refusal);

    /// <summary>The same in memory alone, for a while: for calls that are to be refused.</summary>
    public Moment Showing(Func<VaultState, VaultState> change) => Moment.Of(Vault, "_state", change(State));

    public VaultKey Key(Hash256 name) => State.Keys.Find(name).Value;

    public T Module<T>() => Field<IEnclaveModule[]>(core, "_modules").OfType<T>().Single();

    public bool IsUrgent<TAnswer>(EnclaveCall<TAnswer> call)
        where TAnswer : notnull
    {
        var body = new WireWriter();
        call.Write(body);
        return core.IsUrgent(call.Kind, body.Written);
    }

    /// <summary>A call that comes by no port.</summary>
    public CallContext Call(EnclaveCallKind kind) => new(kind, Vault);

    /// <summary>
    /// Told of every call that passes through such a port, and its answer: of whoever set it, not of tests that run meanwhile.
    /// </summary>
    public static AsyncLocal<Action<EnclaveCallKind, ReadOnlyMemory<byte>, Outcome<ReadOnlyMemory<byte>>>?> Passed { get; } = new();

    public Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
        EnclaveCallKind kind,
        ReadOnlyMemory<byte> body,
        CancellationToken cancellationToken
    )
    {
        var answer = core.Handle(kind, body.Span);
        Passed.Value?.Invoke(kind, body, answer);
        return Task.FromResult(answer);
    }

    public static T Field<T>(object of, string name) =>
        (T)of.GetType().GetField(name, BindingFlags.Instance | BindingFlags.NonPublic)!.GetValue(of)!;
}
