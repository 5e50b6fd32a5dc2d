using VaultGrid.Protocols;
using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave;

/// <summary>
/// This enclave's part in the settlement of one request. Its signed statements are on disk before they leave, and are kept until the key
/// has its next version, so that a restart can't make the enclave contradict them. Used under the table's gate.
/// </summary>
internal sealed class LiveSettlement : IDisposable
{
    // The snapshot's public part, which is longer in a ceremony's.
    private const byte Withdrawn = 1,
        Settling = 2;

    private readonly List<CeremonyJournal> _journals = [];
    private Dictionary<SettlementWord, SignedStatement> _kept = [];
    private Settlement _state;
    private bool _hasWithdrawn;

    /// <param name="opening">Opens a ceremony of the request. Its plan was checked, and names the receivers from now on.</param>
    /// <param name="self">This enclave.</param>
    public LiveSettlement(OpenCeremonyCall opening, KeyHolder self)
    {
        (Opening, Plan) = (opening with { Directory = [] }, CeremonyPlan.Parse(opening.Plan.Span).Value);
        var receiver = DealingMapping.Index(Plan.Receivers, (byte)Plan.Members.ToList().IndexOf(self));
        _state = new Settlement(ThresholdParameters.Of(Plan.Receivers.Count, Plan.Faulty).Value, receiver, []);
    }

    public OpenCeremonyCall Opening { get; }

    public CeremonyPlan Plan { get; }

    /// <summary>False where this enclave only deals, and so only listens.</summary>
    public bool IsReceiver => _state.Self is not null;

    /// <summary>How many slots of the journals it has.</summary>
    public int Slots => _journals.Count;

    /// <summary>True once something of it is on disk.</summary>
    public bool HasBegun => _journals.Count > 0;

    /// <inheritdoc cref="Settlement.Outcome"/>
    public Hash256? Outcome => _state.Outcome;

    /// <summary>The version that the receivers have agreed on; null while there is none.</summary>
    public Hash256? Chosen => Outcome is { } version && version != default && !_hasWithdrawn ? version : null;

    /// <summary>True once the receivers have agreed that the request makes no version.</summary>
    public bool IsOver => Outcome == default(Hash256);

    public IReadOnlyList<SignedStatement> Said => [.. _kept.Values];

    /// <summary>True for the snapshot of a settlement.</summary>
    public static bool IsIn(CeremonySnapshot snapshot) => snapshot.Public.Span is [Withdrawn or Settling];

    /// <summary>Takes what a journal has. A kill between two writes leaves two journals, and the later words prevail.</summary>
    public void Recall(CeremonyJournal journal, CeremonySnapshot snapshot)
    {
        _journals.Add(journal);
        _hasWithdrawn |= snapshot.Public.Span is [Withdrawn];
        foreach (var (word, said) in SignedWords.Read(Plan, snapshot.Words))
            _kept[word] = said;
        _state = _state with { Kept = [.. _kept.Keys] };
    }

    /// <summary>Takes one step.</summary>
    /// <param name="own">What this enclave has said and relied on in the request's ceremony, which is halted.</param>
    /// <param name="heard">What the coordinator brought.</param>
    /// <param name="journals">Where it is written down.</param>
    /// <param name="state">Signs.</param>
    public void Step(IEnumerable<SignedStatement> own, IEnumerable<SignedStatement> heard, JournalFolder journals, VaultState state)
    {
        var (sealing, others) = (SignedWords.Read(Plan, own), SignedWords.Read(Plan, heard));
        var before = _state with { Kept = _state.Kept.Union(sealing.Keys) };
        var next = before.Hear(others.Keys);

        // The first step only reports seals, so that a version that can still be finished is not abandoned. If this enclave signed a
        // withdrawal under 0.3.0, it must support no version, because other holders may rely on that withdrawal.
        var breaksPromise =
            _hasWithdrawn && next.Kept.Except(before.Kept).Any(word => word.Receiver == next.Self && word.Outcome != default);
        if (next.Outcome is null && (!HasBegun || breaksPromise))
            next = before;
        if (HasBegun ? next.Kept.SetEquals(_state.Kept) : !IsReceiver && next.Outcome is null)
            return;

        var kept = next.Kept.ToDictionary(
            word => word,
            word =>
                _kept.GetValueOrDefault(word)
                ?? sealing.GetValueOrDefault(word)
                ?? others.GetValueOrDefault(word)
                ?? SignedWords.Sign(Plan, word, state)
        );
        using var mark = new SavedState([_hasWithdrawn ? Withdrawn : Settling], SecretBytes.Random(1));
        using var snapshot = CeremonySnapshot.Write(Opening, DateTimeOffset.UnixEpoch, [], mark, words: [.. kept.Values]);

        // A journal of its own each time: one that is appended to would grow with every round that a liar asks for.
        var journal = journals.Keep(snapshot);
        Release();
        _journals.Add(journal);
        (_state, _kept) = (next, kept);
    }

    /// <summary>Erases what is on disk.</summary>
    public void Release()
    {
        _journals.ForEach(journal => journal.Release());
        _journals.Clear();
    }

    /// <inheritdoc/>
    public void Dispose() => _journals.ForEach(journal => journal.Dispose());
}
