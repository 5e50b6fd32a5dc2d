namespace VaultGrid.Enclave.Tests;

/// <summary>The thief of one of three holders keeps a refresh's certificate to itself (Refresh/SPEC.md, "Lost members").</summary>
public sealed class LostMemberTests(ResharingSite site) : IClassFixture<ResharingSite>
{
    private const KeyKind Kind = KeyKind.Ed25519;
    private const string Stolen = "1/3";

    private static readonly string[] Survivors = ["1/1", "1/2"];

    private SharedGrid Shared => site.Shared;

    [Theory, InlineData(false), InlineData(true)]
    public async Task Restore_frees_the_survivors_whenever_the_thief_shows_its_certificate(bool isShownBefore)
    {
        var key = await BackedUpKey.MakeAsync(Shared, Kind, site.NextName(), [.. Survivors, Stolen]);
        var refresh = Shared.Refresh(key.Certified, Shared.RefreshRequest(key.Certified));
        refresh.Tamper = (message, _) => message.From == 2 && TestCeremony.IsVote(message) ? [] : [message];
        Assert.Equal([Stolen], (await refresh.RunAsync()).Done);
        var kept = new LearnVersionCall(refresh.Certified, null, default, []);

        await Shared["1/1"].RefusesAsync(RefusalCode.StateConflict, new CloseCeremonyCall(refresh.Plan.Id));
        Assert.True(await Shared.SignsAsync(Kind, key.Certified, Survivors));
        if (isShownBefore)
            await Shared["1/1"].AskAsync(kept);

        var restored = (await key.RestoreAsync(key.Request([.. Survivors, "1/4"], Survivors), 1, 2)).Certified;

        foreach (var survivor in Survivors)
            await Shared[survivor].AskAsync(kept);
        Assert.True(await Shared.SignsAsync(Kind, restored, Survivors));
        Assert.Equal(3, (await Shared.Refresh(restored, Shared.RefreshRequest(restored)).RunAsync()).Done.Count);
        foreach (var survivor in Survivors)
            await Shared[survivor].RefusesAsync(RefusalCode.SessionUnknown, new BindingCeremonyCall(key.Key, null));
    }
}
