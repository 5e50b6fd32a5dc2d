using Microsoft.Extensions.DependencyInjection;

namespace VaultGrid.Simulation;

/// <summary>An administrator's freezes, one at a time, and the promise that nothing is signed between receipts and lift.</summary>
internal sealed class Freezing
{
    private const string Backend = "backend";
    private const int LiftTries = 4;

    private readonly Scene _scene;
    private readonly FreezeHider _hider = new();
    private readonly Condition _key;
    private readonly Condition _client;
    private KeyFreeze? _freeze;
    private (KeyFreeze Freeze, int Restores)? _lifted;
    private TimeSpan? _holdsSince;
    private bool _holdsAgainstLiar;
    private bool _isLifting;
    private bool _isFreezingAgain;
    private bool _wasHidden;

    // What a lift must name.
    private ulong _round;

    public Freezing(Scene scene)
    {
        (_scene, _key, _client) = (scene, new Condition(scene.World), new Condition(scene.World));
        Estate.Home.Configure += services => services.AddSingleton<IOutgoingGrainCallFilter>(_hider);
    }

    private Estate Estate => _scene.Estate;

    private World World => _scene.World;

    private ForgedCertificate Admin => Estate.Admins.Papers.Admins[2];

    public bool MayStop(bool isOwnCall, TimeSpan since) => _key.WasTrueSince(since) || (isOwnCall && _client.WasTrueSince(since));

    public void OnSigned(string what, bool isOwnCall, TimeSpan asked)
    {
        if (asked > _holdsSince && (isOwnCall || _key.IsSet))
            World.Break(Promise.FreezeHolds, $"{what} was asked for after the freeze, and is signed");
    }

    public void OnOffered()
    {
        if (_key.IsSet && World.Now > _holdsSince + TimeSpan.FromSeconds(1) && !_wasHidden)
            World.Break(Promise.FreezeHoldsSigned, "a transaction is first sent while the key is frozen");
    }

    /// <summary>
    /// Another administrator freezes again, by the time or in the same round. Then a lift of the first freeze is executed.
    /// </summary>
    public async Task FreezeAgainAsync(Dice dice)
    {
        Setbacks.Unless(!_isFreezingAgain, "a second freeze is under way");
        await BeginAsync(Estate.Setup.HasWallet && dice.OneIn(3) ? Backend : null);
        if (_isLifting || _isFreezingAgain || _freeze is not { } standing)
            return;

        // Only an honest silo outdates a lift for a freeze of the same round.
        (_isFreezingAgain, _holdsSince, _holdsAgainstLiar, _hider.IsOn) = (true, null, false, false);
        try
        {
            var (first, now) = (Lifted(standing), (ulong)World.Clock.GetUtcNow().ToUnixTimeSeconds());
            var round = dice.OneIn(2) ? standing.Mark.Round : Math.Max(_round + 1, now);
            (_freeze, _round) = (Estate.Admins.Papers.Admins[1].Freeze(first.Key, first.Mark.Client, round), Math.Max(_round + 1, round));
            await SubmitAsync(_freeze);
            _ = await _scene.Key.ChangeRoutinelyAsync(Estate.Home, policy => policy.Lifting(first)).WhyNot();
            var told = await Estate.Home.Grid.GetFreezesAsync(Estate.Home.Cluster, first.Key, default).OrSetback();
            if (told.Items is [] && !Estate.HasForgotten)
                World.Break(Promise.OldLiftEndsNothing, "the lift of the first freeze has ended the second");
            World.Reach(Mark.FrozenAgain);
        }
        finally
        {
            _isFreezingAgain = false;
        }

        await LiftSoonAsync(dice);
    }

    /// <summary>The quorum lifts most freezes soon. Others stay for the rest of the life.</summary>
    public async Task FreezeAsync(Dice dice)
    {
        var stays = dice.OneIn(Estate.Setup.HasWallet ? 8 : 2);
        await BeginAsync(Estate.Setup.HasWallet && dice.OneIn(3) ? Backend : null);
        if (!stays)
            await LiftSoonAsync(dice);
    }

    public async Task LiftAsync()
    {
        if (_freeze is not { } freeze)
            return;
        Setbacks.Unless(!_isFreezingAgain, "a second freeze is under way");
        var lifted = Lifted(freeze);
        (_isLifting, _holdsSince, _holdsAgainstLiar, _hider.IsOn) = (true, null, false, false);
        await _scene.Key.ChangeRoutinelyAsync(Estate.Home, policy => policy.Lifting(lifted));
        _lifted = (lifted, Estate.Judge.Restores);
        if (ReferenceEquals(_freeze, freeze))
            (_freeze, _isLifting, _wasHidden, _key.IsSet, _client.IsSet) = (null, false, false, false, false);
    }

    /// <summary>Also lifts the last freeze again, where a later restore of the key has brought a policy without its lift.</summary>
    public async Task LiftForGoodAsync()
    {
        if (_freeze is null && _lifted is var (freeze, restores) && restores < Estate.Judge.Restores)
        {
            var (policy, _) = await _scene.Key.DescribeAsync(Estate.Home);
            (_freeze, _round) = (policy.Lifts.Contains(freeze.Mark) ? null : freeze, freeze.Mark.Round);
        }

        await LiftAsync();
    }

    /// <summary>Until the lift, the silo asks as if nothing were frozen. The lying holder of a shared key forgets the freeze.</summary>
    public void Hide()
    {
        if (!_holdsAgainstLiar)
            return;
        (_hider.IsOn, _wasHidden) = (true, true);
        if (Estate.Setup.IsShared)
            Estate.Liar.ForgetFreezes();
        World.Reach(Mark.FreezeHidden);
    }

    /// <summary>As <c>key freeze</c>. A freeze that stands is repeated.</summary>
    public async Task<FreezeReceipts> BeginAsync(string? client)
    {
        var (policy, _) = await _scene.Key.DescribeAsync(Estate.Home);
        Setbacks.Unless(!_isLifting && !_isFreezingAgain, "a lift is under way");
        if (_freeze is null)
            _round = policy.Lifts.Next(client).Round;
        var freeze = _freeze ??= Admin.Freeze(_scene.Key.Key, client, _round);
        (freeze.Mark.Client is null ? _key : _client).IsSet = true;

        var receipts = await SubmitAsync(freeze);
        World.Trace.Tell($"{freeze.Mark.Client ?? "the key"} is frozen at {string.Join(", ", receipts.Confirmed)}: {receipts.Summary}");
        if (_isLifting || !ReferenceEquals(_freeze, freeze) || !(receipts.StopsSigning || receipts.OthersAreTooFew))
            return receipts;
        _holdsSince ??= World.Now;
        _holdsAgainstLiar |= receipts.StopsSigning;
        World.Reach(_key.IsSet ? Mark.KeyFrozen : Mark.ClientFrozen);
        return receipts;
    }

    private KeyFreeze Lifted(KeyFreeze freeze) => freeze with { Mark = freeze.Mark with { Round = _round } };

    private async Task LiftSoonAsync(Dice dice)
    {
        await World.SleepAsync(dice.Of(5, 20, 60));
        for (var tries = 0; tries < LiftTries && await Estate.Troubles[Part.Grid].DuringAsync(LiftAsync).WhyNot() is not null; tries++)
            await World.SleepAsync(5);
    }

    private async Task<FreezeReceipts> SubmitAsync(KeyFreeze freeze)
    {
        var site = Estate.Home;
        var grid = site.GridFor(Admin.Identity, World.Clock);
        await grid.FreezeKeyAsync(site.Cluster, freeze.Key, FreezeSubmission.Of(freeze), default).OrSetback();
        var verifier = Estate.NewVerifier(grid);
        var receipts = await verifier.ConfirmFreezeAsync(freeze, [site.Cluster], holders: [], default);
        if (_holdsSince is null)
            Estate.Admins.PinnedFreezes = verifier.Pins.Current.KnownFreezes();
        return receipts;
    }
}
