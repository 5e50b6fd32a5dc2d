using Microsoft.Extensions.Hosting;
using Orleans.Concurrency;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Keys;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>One shared key. Signatures and evaluations run side by side; what is written down is written one after the other.</summary>
[Reentrant]
internal sealed partial class SharedKeyGrain(
    [Kept("shared-key")] Kept<SharedKeyState> kept,
    SharedKeyDesk desk,
    IRequestHistory history,
    IHostApplicationLifetime silo,
    ILogger<SharedKeyGrain> logger
) : Grain, ISharedKeyGrain, IRemindable
{
    private const string Watch = "watch";
    private static readonly TimeSpan ReminderPeriod = TimeSpan.FromMinutes(1);

    private (SharedKeyState State, KnownKey Key)? _known;

    private BindingWatch Bindings => field ??= new(desk, GrainFactory);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _signedCalls = kept.State.SignedCalls;
        var every = desk.Options.TendEvery;
        // Of a key that is just being made its ceremony says where not all is well.
        if (kept.State.Certified.IsEmpty)
            _rest = LongestRest;
        _ = this.RegisterGrainTimer(TickAsync, new GrainTimerCreationOptions(every, every) { KeepAlive = true, Interleave = true });
        return Task.CompletedTask;
    }

    // Being activated is all that the reminder is for.
    public Task ReceiveReminder(string reminderName, TickStatus status) => Task.CompletedTask;

    public async Task<Answer<SharedKeyReport>> GetAsync(CancellationToken cancellationToken)
    {
        if (!(await FindAsync(cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        if (kept.State.IsOver && !kept.State.MayHaveSharesLeft(key.Version))
            return ReportOf(key) with { Holders = ShareCensus.Destroyed(key).ToReports(key.Version) };
        (key, var census, var holdings) = await SurveyAsync(key, cancellationToken);
        return ReportOf(key) with
        {
            Holders = census.ToReports(key.Version),
            IsRefreshDue = census.IsRefreshDue(key.Version),
            Binding = await Bindings.FindAsync(key, kept.State.InTurn, census, holdings, cancellationToken),
        };
    }

    public async Task<Answer<SharedKeyReport>> GetKnownAsync(CancellationToken cancellationToken) =>
        (await FindWithRulesInForceAsync(cancellationToken)).Then<SharedKeyReport>(key => ReportOf(key));

    public Task<Answer<SharedKeyReport>> GetStoredAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Answer<SharedKeyReport>>(InUse().Then<SharedKeyReport>(key => ReportOf(key)));

    public async Task<Answer<PolicyNews>> GetPolicyAsync(CancellationToken cancellationToken) =>
        (await FindAsync(cancellationToken)).Then<PolicyNews>(key => new PolicyNews(key.PolicyDocument));

    public async Task<Answer<SharedKeyEvidenceReport>> GetEvidenceAsync(CancellationToken cancellationToken)
    {
        if (!(await FindAsync(cancellationToken)).Is(out var known, out var refusal))
            return refusal;

        // Whoever asks may keep the evidence for a restore.
        if (known.HasDroppedChanges && known.Voucher?.Policy != known.PolicyHash)
            await RenewVoucherAsync(cancellationToken);
        var (key, census, _) = await SurveyAsync(Known().Value, cancellationToken);
        ImmutableArray<ReadOnlyMemory<byte>> replacements = [.. kept.State.Replacements.Select(command => command.Request)];
        var certified = await RenewedVotes.OfAsync(desk, GrainFactory, key.Certified, cancellationToken);
        return new SharedKeyEvidenceReport(
            EnclaveDocuments.Of(certified),
            EnclaveDocuments.Of(key.Evidence),
            census.Statements,
            replacements
        )
        {
            Voucher = EnclaveDocuments.Of(key.Voucher),
        };
    }

    public async Task<Answer<Nothing>> LearnAsync(LearnSharedKey command, CancellationToken cancellationToken)
    {
        if (!EnclaveDocuments.Certified(command.Certified.Span).Is(out var certified, out var refusal))
            return refusal;
        if (certified.Version.Key.ToString() != this.GetPrimaryKeyString())
            return new Refusal(RefusalCode.StateConflict, "this version is of another key");
        cancellationToken.ThrowIfCancellationRequested();

        // After the loss of the database: most backups are of the first day.
        if (
            kept.State.Evidence.IsEmpty
            && EnclaveDocuments.Evidence(command.Evidence.Span).Is(out var told, out _)
            && told.Changes.Count > 0
        )
            await GrainFactory.KeepFormerPolicyAsync(told.FirstPolicy);

        // Listed each time: where one of the two failed before, this repetition makes it good.
        var isNewer = kept.State.IsFollowedBy(certified.Version);
        await Task.WhenAll(
            kept.WriteAsync(state => state.With(command, certified.Version, desk.Time.GetUtcNow()), CancellationToken.None),
            ListAsync(command, certified.Version.Key)
        );
        if (!Known().Is(out var key, out refusal))
            return refusal;
        if (!isNewer)
            return Nothing.Value;
        if (Signer.OnNewVersion(key))
            _rest = 1;
        LogVersion(logger, key.Birth.KeyId, certified.Version.Number, key.Nodes.Count, certified.Version.Faulty);
        return Nothing.Value;
    }

    public async Task<Answer<StatementsReport>> BackupAsync(BackupSharedKey command, CancellationToken cancellationToken)
    {
        if (!(await FindInUseAsync(cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        var own = key.Nodes.Where(desk.Sites.IsLocal).ToList();
        if (own.Count == 0)
            return new Refusal(RefusalCode.KeyUnknown, $"this site holds no share of '{key.Birth.KeyId}': each site backs up its own");
        var asked = await Task.WhenAll(own.Select(node => BackUpShareAsync(node, key.Version.Key, command, cancellationToken)));
        var (blames, statements) = (new Blames(), ImmutableArray.CreateBuilder<NodeStatement>());
        foreach (var (node, answer) in own.Zip(asked))
        {
            if (answer.Is(out var said, out refusal))
                statements.Add(BackupCalls.Of(said));
            else
                blames.Add(node, refusal.Code.Name());
        }

        if (statements.Count == 0)
            return asked[0].Refusal!;
        await GrainFactory
            .BackupHistory(key.Version.Key)
            .NoteSharesMadeAsync(statements.ToImmutable(), key.Policy.Number, cancellationToken);
        return new StatementsReport(statements.ToImmutable(), blames.ToReports());
    }

    public async Task<Answer<CeremonyReport>> RefreshAsync(CancellationToken cancellationToken)
    {
        if (!(await FindCurrentAsync(cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        var order = new CeremonyOrder(CeremonyKinds.Refresh, key.Version.Key, null, default, [], default);
        var held = await CeremonyTurn.HoldAsync(GrainFactory, CeremonyTurn.NameOfRefresh(key.Version.Hash()), order, cancellationToken);

        // What counts is that the shares are new, whichever site saw to it.
        return held.Value is { State: CeremonyReport.Failed } failed && IsAcrossSites(key) && await FindNewerAsync(key, cancellationToken)
            ? failed with
            {
                State = CeremonyReport.Done,
                Refusal = null,
                Version = Known().Value.Version.Number,
            }
            : held;
    }

    public async Task<Answer<CeremonyReport>> RepairAsync(NodeId node, CancellationToken cancellationToken)
    {
        if (!(await FindCurrentAsync(cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        var untaken = await OfferVersionsAsync(key, node, null, cancellationToken);
        await BringReplacementsAsync(key, node, cancellationToken);
        var name = Hash256.Of("repair-ceremony", [.. key.Version.Hash().AsSpan(), .. System.Text.Encoding.ASCII.GetBytes(node.ToString())]);

        // Helpers give a fresh device a share only where enough sites have approved it.
        var order = new CeremonyOrder(
            CeremonyKinds.Repair,
            key.Version.Key,
            node,
            default,
            [],
            kept.State.ReplacementOf(node, key.Version)
        );
        var wasHeld = await HoldsAsync(node, key, cancellationToken);
        var held = await GrainFactory.GetGrain<ICeremonyGrain>(name.ToString()).RunAsync(order, cancellationToken);
        if (wasHeld || held.Value is not { State: CeremonyReport.Failed } failed)
            return held;

        // What counts is that the missing share is there, whoever else had it repaired meanwhile.
        if (await HoldsAsync(node, key, cancellationToken))
            return failed with { State = CeremonyReport.Done, Refusal = null };
        if (untaken?.Code is not (RefusalCode.StateStale or RefusalCode.SessionMismatch) || failed.Refusal is null)
            return held;

        // The node may know too few of the version's voters, and only a restore needs none. But that is the node's own word.
        var why =
            $"{failed.Refusal.Detail}; node {node} says that it can't verify version {key.Version.Number} ({untaken.Detail}): "
            + "run 'vaultgrid doctor', and if that lasts, restore the key from its backup or reshare it without this node";
        return failed with { Refusal = failed.Refusal with { Detail = why } };
    }

    private async Task<bool> HoldsAsync(NodeId node, KnownKey key, CancellationToken cancellationToken) =>
        (await desk.ShareAsync(GrainFactory, node, key.Version.Key, cancellationToken)).Is(out var said, out _)
        && said.State == ShareState.Held
        && said.Certified.Version.Number >= key.Version.Number;

    public async Task<Answer<CeremonyOrder>> TakeTurnAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        if (!InUse().Is(out var key, out var refusal))
            return refusal;
        var before = kept.State.InTurn;
        if (
            before is not null
            && !IsSame(before)
            && (await GrainFactory.GetGrain<ICeremonyGrain>(CeremonyTurn.NameOf(before).ToString()).GetAsync(cancellationToken)).Value
                is { State: CeremonyReport.Running }
        )
            return before;
        await kept.WriteAsync(
            state => ReferenceEquals(state.InTurn, before) && (before is null || !IsSame(before)) ? state with { InTurn = order } : state,
            cancellationToken
        );
        if (kept.State.InTurn is { } now && !IsSame(now))
            return now;

        if (
            !RequestDocument.Parse(order.Request.Span).Is(out var document, out refusal)
            || document.Request is not ReshareKeyRequest reshare
        )
            return order;
        await RenewVoucherAsync(cancellationToken);

        // Who held a share before knows an older version, and would take part in no ceremony of this one.
        await Task.WhenAll(
            kept.State.Former.Where(holder => reshare.Holders.Contains(holder.Node))
                .Select(holder => BringVersionsAsync(Known().Value, holder.Node, cancellationToken))
        );
        return order;

        bool IsSame(CeremonyOrder other) => PublicBytes.Equal(other.Request.Span, order.Request.Span);
    }

    private SharedKeyReport ReportOf(KnownKey key) =>
        new()
        {
            KeyId = key.Birth.KeyId,
            Key = key.Version.Key,
            Kind = key.Birth.Kind.Name(),
            Clusters = [.. key.Nodes.Select(node => node.Cluster).Distinct()],
            Policy = key.PolicyHash,
            PolicyDocument = key.PolicyDocument,
            Created = key.Evidence.Birth.Time,
            Certified = kept.State.Certified,
            Holders = [],
            History = kept.State.History,
            Imported = key.Birth.Imported is null ? null : true,
            ImportedPath = key.Birth.Imported?.Path.ToString(),
            IsDeleted = kept.State.IsDeleted,
            Blamed = Signer.Accused,
        };

    private Outcome<KnownKey> Known()
    {
        if (_known is { } read && ReferenceEquals(read.State, kept.State))
            return read.Key;
        if (!KnownKey.Of(kept.State, this.GetPrimaryKeyString()).Is(out var key, out var refusal))
            return refusal;
        _known = (kept.State, key);
        return key;
    }

    private Outcome<KnownKey> InUse() =>
        kept.State.IsDeleted ? new Refusal(RefusalCode.KeyUnknown, "the key was deleted: its shares are destroyed") : Known();

    // Beside the state, in one commit where they are in one database. An entry alone, after a crash between, is of a key that its ceremony
    // brings again.
    private async Task ListAsync(LearnSharedKey command, Hash256 key)
    {
        var told = kept.State.Evidence.IsEmpty ? command.Evidence : kept.State.Evidence;
        if (
            !EnclaveDocuments.Evidence(told.Span).Is(out var evidence, out _)
            || !BirthRecord.Parse(evidence.Birth.Document.Span).Is(out var birth, out _)
        )
            return;
        await Task.WhenAll(
            GrainFactory
                .GetGrain<ISharedKeyListGrain>(IGridGrain.Key)
                .AddAsync(new SharedKeyEntry(birth.KeyId, key), CancellationToken.None),
            this.RegisterOrUpdateReminder(Watch, ReminderPeriod, ReminderPeriod)
        );
    }

    private async Task<Outcome<SignedStatement>> BackUpShareAsync(
        NodeId node,
        Hash256 key,
        BackupSharedKey command,
        CancellationToken cancellationToken
    )
    {
        if (command.Approved is null)
            return await desk.AskAsync(GrainFactory, node, new BackupShareCall(key, command.Administrators), cancellationToken);
        var listed = command.Approved with { Document = AdministratorList.Write(command.Administrators) };
        if (!BackupCalls.Approved(listed).Is(out var approved, out var refusal))
            return refusal;
        if (approved.Request.Key != key)
            return new Refusal(RefusalCode.StateConflict, "the request is for the backup of another key");
        var performed = await desk.AskAsync(GrainFactory, node, approved.Call, cancellationToken);
        return performed.Then<SignedStatement>(done => ((Performed.KeyBackedUp)done).Backup);
    }
}
