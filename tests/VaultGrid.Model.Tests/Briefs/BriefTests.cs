using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Tests.Effects;
using VaultGrid.Model.Tests.Policies.Rules;

namespace VaultGrid.Model.Tests.Briefs;

/// <summary>A request's one line, whom it waits for, and what it changes.</summary>
public sealed class BriefTests
{
    private const string Supplier = Treasury.Supplier;

    [Theory]
    [InlineData("permit transfer to book", $"supplier ({Supplier})")]
    [InlineData("forbid any to supplier", Supplier)]
    public void Payee_is_named_by_a_list_that_no_rule_uses(string rule, string payee)
    {
        var policy = WithSupplier(rule);
        Assert.Equal($"Pay 2.5 USDC to {payee} on {BriefText.Chain("eip155:1")}", RequestHeadline.Of(Pays(policy, Supplier), [], policy));
    }

    [Fact]
    public void Policy_that_the_request_does_not_name_gives_no_names() =>
        Assert.StartsWith(
            $"Pay 2.5 USDC to {Supplier} on",
            RequestHeadline.Of(Pays(Treasury.Policy(), Supplier), [], WithSupplier("permit transfer to book")),
            StringComparison.Ordinal
        );

    [Fact]
    public void Only_a_plain_transfer_is_told_as_a_payment()
    {
        foreach (var (_, signature, contract, arguments, _) in EthereumSamples.Functions)
        {
            var transaction = EthereumSamples.Transaction(contract, CallData.Of(signature, arguments));
            var request = Signs(Treasury.Policy(), new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned()));
            var isPayment = RequestHeadline.Of(request, [], null).StartsWith("Pay ", StringComparison.Ordinal);
            Assert.True(isPayment == (signature == "transfer(address,uint256)"), signature);
        }
    }

    [Fact]
    public void Batch_is_told_by_its_totals()
    {
        var policy = Treasury.Policy();
        var batch = new BatchDocument([new BatchItem(Transfer(Supplier)), new BatchItem(Transfer(Treasury.Client))]);
        var request = Signs(policy, batch.SubjectFor(SigningAlgorithm.EthereumTransaction));
        Assert.StartsWith(
            "Pay 5 USDC in 2 payouts to 2 payees",
            RequestHeadline.Of(request, batch.ToBytes(), policy),
            StringComparison.Ordinal
        );
        Assert.StartsWith("Sign a batch of 2 items whose meaning can't", RequestHeadline.Of(request, [], policy), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Pay 1 ETH\nto <b>me</b>\u202E\u001B[2K")]
    [InlineData("a long text, ")]
    public void Message_stays_one_short_plain_line(string text)
    {
        var message = Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat(text, 50)));
        var request = Signs(Treasury.Policy(), new SigningSubject.Document(SigningAlgorithm.EthereumMessage, Hash256.Sha256(message)));
        Assert.Matches("^Sign a [ -~]{1,280}…$", RequestHeadline.Of(request, message, null));
    }

    [Theory]
    [InlineData(Supplier, new int[0], "nobody has approved; 2 more needed, from admin/1, admin/2, admin/3, admin/4, admin/5")]
    [InlineData(Supplier, new[] { 1, 9 }, "approved by admin/1; 1 more needed, from admin/2, admin/3, admin/4, admin/5")]
    [InlineData(Supplier, new[] { 4, 5 }, "approved by admin/4, admin/5; 2 more needed, from admin/1, admin/2, admin/3")]
    [InlineData(Supplier, new[] { 1, 2 }, "approved by admin/1, admin/2; no more needed")]
    [InlineData(Treasury.Stranger, new[] { 1, 2 }, "approved by admin/1, admin/2; 2 more needed, from admin/3, admin/4, admin/5")]
    public void Missing_approvals_are_those_of_the_nearest_permit(string payee, int[] approvers, string text)
    {
        var policy = Treasury.Policy();
        var identities = approvers.Select(number => Treasury.Admin(number).Identity);
        Assert.Equal(text, ApprovalProgress.Of(Pays(policy, payee), [], policy, identities).Text);
    }

    [Theory]
    [InlineData("permit transfer with 4 of board", 2, "beyond it 2 more needed, from admin/3, admin/4, admin/5")]
    [InlineData("permit transfer total 900 USDC in 1d with 3 of desk", 2, "beyond it 1 more needed, from admin/3")]
    [InlineData("permit transfer with 4 of board", 4, "no more needed")]
    [InlineData("permit transfer to clients with 4 of board", 2, "no more needed")]
    public void Approvers_hear_what_a_stricter_permit_takes_once_a_total_is_spent(string stricter, int approvals, string outlook)
    {
        var policy = Treasury.Of("permit transfer total 100 USDC in 1d with 2 of desk", stricter);
        var approvers = Enumerable.Range(1, approvals).Select(Treasury.Admin);

        var progress = ApprovalProgress.Count(Pays(policy, Supplier), [], policy, approvers, default);

        Assert.Equal(0, progress.Missing);
        Assert.EndsWith(outlook, progress.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Rules_that_end_are_a_difference_even_if_there_were_none_in_the_list()
    {
        var ruled = Treasury.Policy() with { Rules = PolicyRules.Create([], [], [], []).Value };
        var free = ruled with { Rules = null };
        Assert.Equal(
            "removed rules: the key signs whatever its quorum approves",
            Assert.Single(Differences.Between(ruled, free)).ToString()
        );
        Assert.StartsWith("all rules end", Assert.Single(Differences.Warnings(ruled, free)), StringComparison.Ordinal);
    }

    [Fact]
    public void Devices_that_swap_places_are_a_difference()
    {
        var (one, other) = (Hash256.Of("test", [1]), Hash256.Of("test", [2]));
        var before = new MembershipRecord
        {
            Cluster = new ClusterId(1),
            Number = 1,
            Predecessor = null,
            Nodes = [1, 2],
            WriteWitnesses = 1,
            ReadWitnesses = 1,
            Devices = NamedDevices.Of(one, other),
        };
        var differences = Differences.Between(before, before with { Devices = NamedDevices.Of(other, one) });
        Assert.Contains(new Difference(Difference.Added, "device", $"of 1/1 {other}"), differences);
    }

    [Fact]
    public void Rights_differ_by_their_lines()
    {
        var cluster = new ClusterId(1);
        var before = GridRights.Founding(CertificateIdentity.Client("old").Value, cluster);
        var after = GridRights.Founding(CertificateIdentity.Client("new").Value, cluster);
        Assert.Collection(
            Differences.Between(before, after),
            first => Assert.Matches("^removed right: .*client/old", first.ToString()),
            second => Assert.Matches("^added right: .*client/new", second.ToString())
        );
    }

    private static KeyPolicy WithSupplier(string rule) =>
        Treasury.Policy() with
        {
            Rules = PolicyRules
                .Create([PolicyRule.Understand(rule).Value], [], [new("book", Supplier), new("supplier", Supplier)], [])
                .Value,
        };

    private static byte[] Transfer(string to) =>
        EthereumSamples.Transaction(Treasury.Usdc, CallData.Of("transfer(address,uint256)", to, 2_500_000)).EncodeUnsigned();

    private static SignRequest Pays(KeyPolicy policy, string to) => Signs(policy, new SigningSubject.EthereumTransaction(Transfer(to)));

    private static SignRequest Signs(KeyPolicy policy, SigningSubject subject) =>
        new()
        {
            Id = default,
            Cluster = new ClusterId(1),
            Policy = policy.Hash(),
            Revocations = 1,
            Expires = DateTimeOffset.UnixEpoch,
            Purpose = "a test",
            Key = default,
            Path = EthereumSamples.Account,
            Subject = subject,
        };
}
