namespace VaultGrid.Enclave;

/// <summary>
/// The freezes as the sealed store keeps them (Enclave/SPEC.md, "Freezes"). A lift doesn't change the book: the key's policy says which of
/// them are in force.
/// </summary>
internal sealed class FreezeBook(FreezeSet stored) : IVersionedSection
{
    public static readonly FreezeBook None = new(FreezeSet.None);

    public FreezeSet Stored => stored;

    public bool IsEmpty => stored.IsEmpty;

    StoreSections.Versioned IVersionedSection.Number => StoreSections.Versioned.Freezes;

    ReadOnlyMemory<byte> IModuleSection.Encode()
    {
        var writer = new WireWriter();
        if (!IsEmpty)
            FreezeSet.Write(writer, stored);
        return writer.ToArray();
    }

    Outcome<VaultState> IVersionedSection.Load(VaultState state, ReadOnlySpan<byte> bytes, StoredSecrets secrets)
    {
        if (bytes.IsEmpty)
            return state;
        var reader = new WireReader(bytes);
        var read = new FreezeBook(FreezeSet.Read(ref reader));
        return reader.End("the store's freezes", out var refusal, RefusalCode.StoreTampered) ? state.With(read) : refusal;
    }
}

/// <summary>Adds this section to <see cref="VaultState"/>.</summary>
internal static class FreezeBookAccess
{
    extension(VaultState state)
    {
        /// <summary>All that are stored, lifted ones too.</summary>
        public FreezeSet Freezes => state.Versioned.Get<FreezeBook>().Stored;

        /// <summary>Those of a key that are in force. A new holder stores them before it has the key.</summary>
        public FreezeSet FreezesOf(Hash256 key)
        {
            var stored = state.Freezes.OfKey(key);
            return !stored.IsEmpty && state.Keys.Find(key).Is(out var held, out _) ? stored.InForce(key, held.Policies.Current) : stored;
        }

        /// <summary>The state with more freezes, which the caller has reason to believe; the same object if none is new.</summary>
        public VaultState WithFreezes(FreezeSet more)
        {
            var next = FreezeSet.Of([.. state.Freezes.All, .. more.All]);
            return next == state.Freezes ? state : state.With(new FreezeBook(next));
        }

        /// <summary>
        /// The state with a key after more changes of its policy. Where those remove a payee who stays listed, no silo has to bring that.
        /// </summary>
        public VaultState WithChanged(VaultKey before, VaultKey after)
        {
            var news = after.Evidence.Changes.TakeLast(after.Policies.All.Count(policy => policy.Number > before.Policies.Current.Number));
            var removals = news.SelectMany(change => PayeeRemoval.AllOf(change.Request, change.Approvals))
                .Where(removal => after.Policies.CanRemove(removal.Mark));
            return (state with { Keys = state.Keys.With(after) }).WithFreezes(FreezeSet.Of(removals));
        }

        /// <summary>The state without the removals that policies have carried out, so that a payee can be added again.</summary>
        public VaultState WithoutCarriedOutRemovals()
        {
            var left = state.Freezes.Where(freeze =>
                freeze.Mark.Payee is null
                || !state.Keys.Find(freeze.Key).Is(out var key, out _)
                || !key.Policies.HaveCarriedOut(freeze.Mark)
            );
            return ReferenceEquals(left, state.Freezes) ? state : state.With(new FreezeBook(left));
        }
    }

    /// <summary>True for a removal whose payee has been listed ever since the policy that it was written for.</summary>
    public static bool CanRemove(this PolicyChain policies, FreezeMark mark) =>
        mark.Round <= policies.Current.Number && !policies.HaveCarriedOut(mark);

    /// <summary>True for a removal whose payee some later policy doesn't list, even if the one in force does again.</summary>
    public static bool HaveCarriedOut(this PolicyChain policies, FreezeMark mark) =>
        mark.Payee is not null && policies.All.Any(policy => policy.Number >= mark.Round && mark.IsEndedBy(policy));
}
