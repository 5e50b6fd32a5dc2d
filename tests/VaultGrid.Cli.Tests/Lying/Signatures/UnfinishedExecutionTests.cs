using VaultGrid.Cli.Files;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

/// <summary>An execution ends with exit code 0 only for the request that was asked, and with all of its signatures.</summary>
public sealed class UnfinishedExecutionTests(LyingGrid grid) : LyingGridTest(grid)
{
    private SigningDesk Desk => field ??= new(User, Real);

    [Fact]
    public async Task Half_of_a_psbt_is_a_status_but_no_execution()
    {
        var asked = await SignAsync(Signed.Psbt);
        var status = AnswerSwaps.Cut(asked);
        status["state"] = "open";
        Relay.Answer("* /requests/*", RelayAnswer.Of(status));

        Assert.Single((await User.JsonAsync($"vaultgrid request status {asked.Request.Id}"))["signatures"]!.AsArray());
        await User.FailAsync($"vaultgrid request execute {asked.Request.Id}", "don't use it");
    }

    [Fact]
    public async Task Cluster_keys_batch_of_digests_is_not_done_without_signatures()
    {
        var asked = await SignAsync(Signed.Batch);
        Relay.Change("POST /requests/*", status => status.AsObject().Remove("signatures"));

        await User.FailAsync($"vaultgrid request execute {asked.Approved}", "has no signature");
        await User.FailAsync($"vaultgrid request execute {asked.Request.Id}", "has no signature");
    }

    [Fact]
    public async Task Shared_keys_batch_is_done_once_its_items_are_signed()
    {
        var key = await Desk.KeyAsync(KeyCustody.Shared, Signed.Batch);
        var file = await Desk.WriteAsync(key, Signed.Batch, SigningDesk.AccountOf(KeyCustody.Shared, Signed.Batch, 0), 1);
        var (batch, list) = RequestFile.Read(User.PathOf(file));
        var items = BatchDocument.NamedBy((SigningSubject.Batch)((SignRequest)batch.Request).Subject, list).Value;
        foreach (var index in (int[])[0, 1])
        {
            var item = RequestDocument.ParseApproved(items.ItemAt(batch.Utf8, index).ToBytes()).Value;
            _ = await Real.Requests.DoAsync(item, null, Real.Requests.Approve(batch, 2), Cancel);
        }

        var status = await User.JsonAsync($"vaultgrid request execute {file} --approval {file}.1 --approval {file}.2");

        Assert.Equal("done", (string?)status["state"]);
    }

    [Fact]
    public async Task Status_of_another_request_is_refused_even_without_pins()
    {
        var other = (await SignAsync(Signed.Digest)).Status;
        _ = other.Remove("signature");
        var approved = await User.ApprovedAsync($"vaultgrid key create never-made --cluster 1 {GridUser.Admins}");
        Relay.Answer("POST /requests*", RelayAnswer.Of(other));

        await User.FailAsync($"unset VAULTGRID_PINS; vaultgrid request execute {approved}", "another request");
        await User.FailAsync($"unset VAULTGRID_PINS; vaultgrid request submit {approved}", "another request");
    }

    private async Task<SignedRequest> SignAsync(Signed what) =>
        await Desk.SignAsync(await Desk.KeyAsync(KeyCustody.Copied, what), what, SigningDesk.AccountOf(KeyCustody.Copied, what, 0), 1);
}
