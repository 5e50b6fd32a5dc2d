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

    /// <summary>The quorum lifts most freezes soon. Others stay for the rest of the life.</summary>
    public async Task FreezeAsync(Dice dice)
    {
        var stays = dice.OneIn(Estate.Setup.HasWallet ? 8 : 2);
        await BeginAsync(Estate.Setup.HasWallet && dice.OneIn(3) ? Backend : null);
        if (stays)
            return;
        await World.SleepAsync(dice.Of(5, 20, 60));
        for (var tries = 0; tries < LiftTries && await Estate.Troubles[Part.Grid].DuringAsync(LiftAsync).WhyNot() is not null; tries++)
            await World.SleepAsync(5);
    }

    public async Task LiftAsync()
    {
        if (_freeze is not { } freeze)
            return;
        (_isLifting, _holdsSince, _holdsAgainstLiar, _hider.IsOn) = (true, null, false, false);
        await _scene.Key.ChangeRoutinelyAsync(Estate.Home, policy => policy.Lifting(freeze));
        _lifted = (freeze, Estate.Judge.Restores);
        if (ReferenceEquals(_freeze, freeze))
            (_freeze, _isLifting, _key.IsSet, _client.IsSet) = (null, false, false, false);
    }

    /// <summary>Also lifts the last freeze again, where a later restore of the key has brought a policy without its lift.</summary>
    public async Task LiftForGoodAsync()
    {
        if (_freeze is null && _lifted is var (freeze, restores) && restores < Estate.Judge.Restores)
        {
            var (policy, _) = await _scene.Key.DescribeAsync(Estate.Home);
            _freeze = policy.Lifts.Contains(freeze.Mark) ? null : freeze;
        }

        await LiftAsync();
    }

    /// <summary>Until the lift, the silo asks as if nothing were frozen. The lying holder of a shared key forgets the freeze.</summary>
    public void Hide()
    {
        if (!_holdsAgainstLiar)
            return;
        _hider.IsOn = true;
        if (Estate.Setup.IsShared)
            Estate.Liar.ForgetFreezes();
        World.Reach(Mark.FreezeHidden);
    }

    /// <summary>As <c>key freeze</c>. A freeze that stands is repeated.</summary>
    public async Task<FreezeReceipts> BeginAsync(string? client)
    {
        var (policy, _) = await _scene.Key.DescribeAsync(Estate.Home);
        Setbacks.Unless(!_isLifting, "a lift is under way");
        var freeze = _freeze ??= Admin.Freeze(_scene.Key.Key, client, policy.Lifts.Next(client).Round);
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
