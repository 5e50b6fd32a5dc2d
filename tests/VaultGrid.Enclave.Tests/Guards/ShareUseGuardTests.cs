using System.Text;
using VaultGrid.Protocols.Dise;

namespace VaultGrid.Enclave.Tests;

/// <summary>Backups, restorations, checks and evaluations of shares, each time with one thing wrong.</summary>
public sealed class ShareUseGuardTests(HolderSite site) : IClassFixture<HolderSite>
{
    [Theory, InlineData(false), InlineData(true)]
    public async Task What_is_no_shared_key_has_no_share(bool isKnown)
    {
        var key = isKnown ? (await site.Holder.CreateKeyAsync(site.NextName())).Key : HolderSite.Unknown;

        await site.Holder.RefusesAsync(RefusalCode.KeyUnknown, new DescribeShareCall(key));
        await site.Holder.RefusesAsync(RefusalCode.KeyUnknown, new BackupShareCall(key, site.Admins));
        await site.Holder.RefusesAsync(
            RefusalCode.KeyUnknown,
            site.Shared.ReplaceRequest(key, site.Shared.Holder("1/2"), site.Device("1/2").Holder)
        );
        await site.Holder.RefusesAsync(
            RefusalCode.KeyUnknown,
            site.Grid.Approved(site.Shared.RestoreRequest(key, "1/1", HolderSite.Unknown, HolderSite.Unknown))
        );
    }

    [Fact]
    public async Task A_version_of_an_unknown_key_comes_with_its_evidence() =>
        await site.Outsider.RefusesAsync(
            RefusalCode.KeyUnknown,
            new LearnVersionCall((await site.Generate().RunAsync()).Certified, null, default, [])
        );

    [Fact]
    public async Task Only_a_holder_gets_another_device()
    {
        var key = await site.Generate().RunAsync();
        await site.Holder.RefusesAsync(
            RefusalCode.NodeForeign,
            site.Shared.ReplaceRequest(key.Key, site.Shared.Holder("1/5"), site.Device("1/5").Holder)
        );

        var replace = site.Shared.ReplaceRequest(key.Key, site.Shared.Holder("1/2"), site.Device("1/2").Holder);
        await site.Holder.RefusesAsync(RefusalCode.InputMalformed, replace with { Document = new byte[1] });
        await site.Holder.RefusesAsync(RefusalCode.ApprovalQuorum, replace with { Approvals = [replace.Approvals[0]] });
    }

    [Fact]
    public async Task A_share_that_is_missing_or_has_decayed_is_named()
    {
        var key = await site.MissedAsync(site.Generate());
        await site.Away.RefusesAsync(RefusalCode.KeyBroken, new CheckKeyCall(key.Key), "missing");
        await site.Away.RefusesAsync(RefusalCode.StateConflict, new BackupShareCall(key.Key, site.Admins));

        Assert.True(site.Holder.Inside.Key(key.Key).Shared!.Secret!.TryTake(out var lease));
        using (lease)
        using (Moment.Decayed(CorePort.Field<SecretBytes>(CorePort.Field<object>(lease.Value.Share, "_secret"), "_bytes")))
            await site.Holder.RefusesAsync(RefusalCode.KeyBroken, new CheckKeyCall(key.Key));
        await site.Holder.AskAsync(new CheckKeyCall(key.Key));
    }

    [Fact]
    public async Task A_share_is_restored_from_the_approved_backup_of_this_share_of_this_version()
    {
        var key = await site.Generate().RunAsync();
        var older = await site.Away.AskAsync(new BackupShareCall(key.Key, site.Admins));
        var version = (await site.MissedAsync(site.Refresh(key))).Certified.Version.Hash();
        var foreign = await site.Holder.AskAsync(new BackupShareCall(key.Key, site.Admins));
        var restore = Restoring(older);

        await site.Away.RefusesAsync(RefusalCode.ApprovalQuorum, restore with { Approvals = [restore.Approvals[0]] });
        await site.Away.RefusesAsync(
            RefusalCode.StateConflict,
            Restoring(older, key.Certified.Version.Hash()),
            "the request names another"
        );
        await site.Away.RefusesAsync(RefusalCode.InputMalformed, restore with { Document = restore.Document[..^1] });
        await site.Away.RefusesAsync(
            RefusalCode.InputMalformed,
            restore with
            {
                Document = new RestoreDocument(older with { Statement = older.Statement[..^1] }, []).ToBytes(),
            }
        );
        await site.Away.RefusesAsync(
            RefusalCode.InputMalformed,
            restore with
            {
                Document = Restoring(foreign).Document,
            },
            "not the one that it names"
        );
        await site.Away.RefusesAsync(RefusalCode.StateConflict, restore, "the backup is of another");
        await site.Away.RefusesAsync(RefusalCode.StateConflict, Restoring(foreign), "the backup is of another");

        PerformCall Restoring(SignedStatement said, Hash256? replaces = null) =>
            site.Grid.Approved(
                site.Shared.RestoreRequest(key.Key, "1/4", ShareBackup.Parse(said.Statement.Span).Value.Hash(), replaces ?? version),
                new RestoreDocument(said, []).ToBytes()
            );
    }

    [Fact]
    public void A_piece_that_is_no_scalar_opens_no_backup()
    {
        using var piece = SecretBytes.Take(Enumerable.Repeat(byte.MaxValue, 32).ToArray());
        Refused.With(
            RefusalCode.InputMalformed,
            Protocols.BackupKey.Combine(new Dictionary<Protocols.PartyIndex, SecretBytes> { [new(1)] = piece }, [])
        );
    }

    [Fact]
    public async Task An_evaluation_takes_a_call_for_one_and_a_share_of_a_key_for_it()
    {
        var client = new SharedClient(site.Grid);
        var may = client.May(KeyOperations.Encrypt | KeyOperations.Sign);
        var (key, signing) = (
            await site.MissedAsync(site.Generate(KeyKind.Dise, may)),
            await site.Generate(KeyKind.FrostSecp256k1, may).RunAsync()
        );
        var input = DiseInput.Of(Encoding.UTF8.GetBytes(client.Identity), HolderSite.Unknown).Value.ToBytes();
        var good = Evaluating(key.Key, input);

        await site.Holder.RefusesAsync(RefusalCode.CallMalformed, good with { Call = good.Call with { Body = good.Call.Body[..^1] } });
        await site.Holder.RefusesAsync(RefusalCode.CallDenied, Evaluating(key.Key, input, SignParameters.Action), "no evaluation");
        await site.Holder.RefusesAsync(RefusalCode.KeyUnknown, Evaluating(HolderSite.Unknown, input));
        await site.Holder.RefusesAsync(RefusalCode.KeyUnknown, Evaluating(signing.Key, input), "no DiSE key");
        await site.Holder.RefusesAsync(RefusalCode.InputMalformed, Evaluating(key.Key, input[..^1]));
        await site.Away.RefusesAsync(RefusalCode.StateConflict, good);
        await site.Holder.RefusesAsync(RefusalCode.InputUnsupported, new DeriveAccountCall(key.Key, DerivationPath.Master));
        await site.Holder.AskAsync(good);

        EvaluateCall Evaluating(Hash256 with, byte[] of, string action = KeyCallRules.Encrypt) => new(client.Call(action, with, of), of);
    }
}
