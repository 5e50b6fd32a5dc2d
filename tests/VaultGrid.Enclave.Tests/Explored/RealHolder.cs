using VaultGrid.Protocols;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A whole enclave that holds a share of a key (4, 1), with two approved ceremonies for its next version. It takes inputs through its
/// calls, and can begin anew.
/// </summary>
internal sealed class RealHolder : IAsyncDisposable
{
    private const string Name = "1/1";

    private readonly SharedGrid _grid;
    private readonly OtherHolders[] _others;
    private readonly TestStore.Disk _first;
    private readonly Dictionary<Hash256, string> _partners;
    private readonly HashSet<Hash256> _coefficients = [];
    private readonly Dictionary<int, Hash256> _dealt = [];
    private readonly DateTimeOffset _signed;
    private SimulatedDisk _disk = null!;

    private RealHolder(SharedGrid grid, OtherHolders[] others, TestStore.Disk first)
    {
        (_grid, _others, _first) = (grid, others, first);
        _partners = grid.All.Skip(1).ToDictionary(node => grid[node].Inside.Key(others[0].Plan.Key).Shared!.VersionHash);
        _signed = grid.All.Max(node => grid[node].Inside.State.Certificate!.NotBefore);
    }

    /// <summary>How many different dealings have left it.</summary>
    public int Dealings => _coefficients.Count;

    /// <summary>How often it has signed.</summary>
    public int Signatures { get; private set; }

    /// <summary>How often the last input wrote to a journal durably.</summary>
    public int Writes { get; private set; }

    public HolderState State
    {
        get
        {
            var share = Port.Key(_others[0].Plan.Key).Shared!;
            if (share.VersionHash != _others[0].Plan.Version)
                return new HolderState(default, default, share.State);
            Assert.Equal(ShareState.Held, share.State);
            return new HolderState(DeedsIn(_others[0]), DeedsIn(_others[1]));
        }
    }

    public CorePort Port => _grid[Name].Inside;

    public string Journals => Path.Combine(Store.StoreFolder, "ceremonies");

    private TestStore Store => _grid.Enclaves.Store(Name);

    public static async Task<RealHolder> StartAsync(params CeremonyKind[] kinds)
    {
        var grid = await SharedGrid.StartAsync();
        var key = await grid.Generate(KeyKind.FrostSecp256k1).RunAsync();
        foreach (var node in grid.All)
            grid.Enclaves.Store(node).Stop();
        var disks = grid.All.ToDictionary(node => node, node => grid.Enclaves.Store(node).Copy());
        var others = new List<OtherHolders>();

        // Of the three others one stays with each version, to sign with.
        var partners = new Dictionary<string, TestStore.Disk> { [grid.All.Last()] = disks[grid.All.Last()] };
        foreach (var (kind, partner) in kinds.Zip(grid.All.Skip(1)))
        {
            PutBack(disks);
            var ceremony =
                kind == CeremonyKind.Refresh
                    ? grid.Refresh(key.Certified, grid.RefreshRequest(key.Certified))
                    : grid.Reshare(key.Certified, key.Evidence, grid.All, 1);
            others.Add(await OtherHolders.RecordAsync(grid, ceremony));
            grid.Enclaves.Store(partner).Stop();
            partners[partner] = grid.Enclaves.Store(partner).Copy();
        }

        PutBack(partners);
        return new RealHolder(grid, [.. others], disks[Name]);

        void PutBack(Dictionary<string, TestStore.Disk> which)
        {
            foreach (var (node, disk) in which)
            {
                grid.Enclaves.Store(node).PutBack(disk);
                grid.Enclaves.Restart(node);
            }
        }
    }

    public OtherHolders Others(int which) => _others[which];

    public bool IsReshare(int which) => _others[which].Plan.Kind == CeremonyKind.Reshare;

    /// <summary>It has heard of neither ceremony.</summary>
    public void BeginAnew()
    {
        _dealt.Clear();
        _disk = new SimulatedDisk(Journals);
        if (State.Next is not null)
        {
            Store.PutBack(_first);
            _grid.Enclaves.Restart(Name);
            Port.Ceremonies.Recall();
        }

        // Until a version is in force all of a ceremony is in the table and its journals, and a start takes ten times as long as emptying
        // these.
        Port.Ceremonies.Dispose();
        foreach (var file in Directory.GetFiles(Journals))
            File.Delete(file);
        _ = Moment.Of(Port.Ceremonies, "_journals", Port.Services.Vault.Journals());
    }

    /// <returns>What it says in answer.</returns>
    public Deeds Take(HolderInput input) =>
        _disk.Under(() =>
        {
            var before = _disk.Writes;
            var said = Answer(input, _others[input.Which]);
            Writes = _disk.Writes - before;
            if (input.Cut > 0)
                said = Restart(before + input.Cut);
            Assert.True(
                Port.Clock.Floor <= _signed && Port.Clock.Now <= _grid.Enclaves.Time.GetUtcNow(),
                $"its time is at least {Port.Clock.Floor:u}, and no CA has signed more than {_signed:u}"
            );
            return said;
        });

    /// <summary>
    /// Signs with the share that is in force, with one other holder of that version, and with nonces that never came before.
    /// </summary>
    public void Sign()
    {
        var share = Port.Key(_others[0].Plan.Key).Shared!;
        string[] signers = [Name, _partners[share.VersionHash]];

        // The clock stands still, so the rate of audit signatures would run out.
        foreach (var signer in signers)
            _ = Moment.Of(_grid[signer].Inside.Services.Audits, "_tokens", double.MaxValue);
        Assert.True(_grid.SignsAsync(KeyKind.FrostSecp256k1, share.Certified, signers).GetAwaiter().GetResult(), "its share does not sign");
        Signatures++;
    }

    public ValueTask DisposeAsync()
    {
        foreach (var others in _others)
            others.Dispose();
        return _grid.DisposeAsync();
    }

    private Deeds Answer(HolderInput input, OtherHolders others)
    {
        return input.Act switch
        {
            HolderAct.Open => Ask(others.Opening, Said),
            HolderAct.OpenAlone => Ask(others.Opening with { Directory = [] }, Said),
            HolderAct.Close => Ask(new CloseCeremonyCall(others.Plan.Id), _ => Deeds.None),
            HolderAct.Dealings => Step(others.Dealings(input.Others, Itself()), new CeremonyProposal(CeremonyProposalKind.Acknowledge, [])),
            HolderAct.Acknowledgements => Step(others.Said(Deeds.Acknowledged, input.Others), OtherHolders.Version),
            HolderAct.OtherDealers => Step(
                [.. others.Dealings(3, Itself()), .. others.Said(Deeds.Acknowledged, 3)],
                OtherHolders.Version with
                {
                    Dealers = [1, 3],
                }
            ),
            HolderAct.Seals => Step(
                [.. others.Said(Deeds.Sealed, input.Others), .. others.SealedAnother(input.Against)],
                CeremonyProposal.None
            ),
            HolderAct.Votes => Step(others.Said(Deeds.Voted, input.Others), CeremonyProposal.None),
            HolderAct.Withdrawals => Withdraw(input, others),
            HolderAct.Certificate => Ask(new LearnVersionCall(others.Certified, null, default, []), _ => Deeds.None),
            HolderAct.Deadline => PassDeadline(),
            HolderAct.Crash => Restart(null),
            HolderAct.PowerFailure => Restart(_disk.Writes),
            _ => throw new InvalidOperationException("An unlisted act."),
        };

        Deeds Said(CeremonyAnswer answer) => Hear(answer, input);

        Deeds Step(IEnumerable<CeremonyMessage> messages, CeremonyProposal proposal) =>
            Ask(new StepCeremonyCall(others.Plan.Id, [.. messages], others.Opening.Directory, proposal), Said);
    }

    // A holder that has halted without a vote lets the request be ended.
    private Deeds Withdraw(HolderInput input, OtherHolders others)
    {
        var said = DeedsIn(others).HasFlag(Deeds.Voted) ? Deeds.None : Deeds.Withdrawn;
        return Ask(new SettleCeremonyCall(others.Opening with { Directory = [] }, others.Over[1..(input.Others + 1)]), _ => said);
    }

    // The clock stays, or approvals would run out too.
    private Deeds PassDeadline()
    {
        foreach (var live in _others.Select(others => Port.FindCeremony(others.Plan.Id)).OfType<LiveCeremony>())
            typeof(LiveCeremony).GetProperty(nameof(LiveCeremony.Heard))!.SetValue(live, Port.Clock.Now - (2 * CeremonyTable.Patience));
        Port.Ceremonies.Sweep();
        return Deeds.None;
    }

    private Deeds Restart(int? writesThatStay)
    {
        Store.Kill();
        if (writesThatStay is { } writes)
            _disk.Fail(writes);
        _grid.Enclaves.Restart(Name);
        return Ask(new PingCall(), _ => Deeds.None);
    }

    private Deeds Hear(CeremonyAnswer answer, HolderInput input)
    {
        Assert.Empty(answer.Faults);
        foreach (var dealing in answer.Messages.Where(message => message.Kind == CeremonyMessageKind.Dealing && input.Cut == 0))
        {
            // At f = 1 all that is random in a dealing is its last point.
            var coefficient = Hash256.Sha256(SignedMessage.Parse(dealing.Body.Span).Value.Body.Span[^33..]);
            if (_dealt.TryAdd(input.Which, coefficient))
                Assert.True(_coefficients.Add(coefficient), "it deals with randomness that it has dealt with before");
            Assert.True(_dealt[input.Which] == coefficient, "it deals twice in one ceremony");
        }

        return answer.Messages.Aggregate(Deeds.None, (all, message) => all | OtherHolders.DeedOf(message));
    }

    // A port in this process answers at once, on this thread.
    private Deeds Ask<T>(EnclaveCall<T> call, Func<T, Deeds> said)
        where T : notnull
    {
        var before = State;
        if (_grid[Name].TryAsync(call).GetAwaiter().GetResult().Is(out var answer, out var refusal))
            return said(answer);
        Assert.True(refusal.Code is RefusalCode.StateConflict or RefusalCode.SessionUnknown, refusal.ToString());
        Assert.True(before.Awake() == State.Awake(), $"a call that is refused leads from {before} to {State}");
        return Deeds.None;
    }

    private CeremonyDirectory.Member Itself()
    {
        var (state, key) = (Port.State, Port.Services.SessionKeys.Current(Port.State.Identity!));
        var said = new SignedStatement(key.Statement.ToBytes(), state.Certificate!.Der, key.Statement.Signature);
        return new(
            state.Certificate.Key,
            said.Certificate,
            P256PublicKey.Parse(key.Statement.PublicKey.Span).Value,
            key.Name,
            key.Statement.From,
            said
        );
    }

    private Deeds DeedsIn(OtherHolders others)
    {
        var withdrawn = CorePort.Field<Dictionary<(CeremonySubject Subject, Hash256 Request), LiveSettlement>>(
            Port.Ceremonies,
            "_settlements"
        );
        var ceremony = Port.FindCeremony(others.Plan.Id);
        var deeds =
            If(withdrawn.Keys.Any(name => name.Request == others.Plan.Request), Deeds.Withdrawn) | If(ceremony is LeftCeremony, Deeds.Left);
        if (ceremony is not LiveDealing live)
            return deeds;
        var member = CorePort.Field<DealingMember>(live, "_member");
        if (member.Result is { } share)
            Assert.Equal(others.Certified.Version.Shared.ToArray(), share.Key.ToBytes());
        return deeds
            | Deeds.Opened
            | If(member.HasDealt, Deeds.Dealt)
            | If(live.HasAcknowledged, Deeds.Acknowledged)
            | If(member.Result is not null, Deeds.Sealed)
            | If(CorePort.VotedFor(live) is not null, Deeds.Voted)
            | If(live.IsSetAside, Deeds.SetAside)
            | If(live.Binding is not null, Deeds.Bound);

        static Deeds If(bool isDone, Deeds deed) => isDone ? deed : Deeds.None;
    }
}
