using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Opening accounts, their address books, rights and statements.</summary>
[OnLoop]
public sealed class AccountTests(WalletSite site) : WalletTests(site)
{
    private const string Acme = "0x52908400098527886E0F7030069857D2E4169EE7";

    [Fact]
    public async Task An_address_has_one_account_and_a_name_one_address()
    {
        var account = await Site.OpenAsync();
        var same = new AccountOpening
        {
            Name = account.Name,
            Chain = "eip155:31337",
            Cluster = VaultSite.Cluster,
            KeyId = VaultSite.Treasury,
            Path = account.Status.Path,
        };
        (AccountOpening, RefusalCode?)[] openings =
        [
            (same, null),
            (same with { Name = "twin" }, RefusalCode.WalletConflict),
            (same with { Path = null }, RefusalCode.WalletConflict),
            (same with { Chain = "eip155:1" }, RefusalCode.ChainUnknown),
            (same with { Path = "m/44'/60'/0'" }, RefusalCode.PolicyPath),
            (same with { KeyId = KeyId.Parse("none") }, RefusalCode.KeyUnknown),
            (same with { OwnKey = Acme }, RefusalCode.InputMalformed),
        ];
        foreach (var (opening, code) in openings)
            Assert.Equal((opening, code), (opening, (await Site.Wallet.OpenAccountAsync(opening, Cancellation)).Refusal?.Code));
    }

    [Fact]
    public async Task Only_the_approved_book_is_paid_and_a_new_policy_drops_what_waits()
    {
        var token = Site.Usdc.Contract.ToString()!;
        var rules = PolicyRules
            .Create(
                [PolicyRule.Understand("permit transfer to book").Value],
                [],
                [new("book", Acme), new("acme", Acme), new("book", token)],
                []
            )
            .Value;
        var policy = Site.Policy("booked", rules: rules);
        var key = await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        Assert.Contains((await Site.Wallet.GetAddressBookAsync(account.Name, Cancellation)).Value.Items, entry =>
            entry is { Name: "acme", Address: Acme }
        );

        var poisoned = account.Order("poisoned") with { To = "0x529084000000000000000000000000000e169ee7" };
        Assert.Contains(Acme, (await account.TryAsync(poisoned)).Refusal!.Detail, StringComparison.Ordinal);
        Assert.Equal(RefusalCode.PolicyRules, (await account.TryAsync(poisoned with { Unlisted = true })).Code());
        var throughToken = account.Order("through", "0") with
        {
            To = token,
            Data = Erc20.Transfer(EthereumAddress.Parse(account.Payee).Value, 0),
        };
        Assert.Equal(RefusalCode.WalletPayee, (await account.TryAsync(throughToken)).Code());
        Assert.Equal(Acme, (await account.PayAsync(account.Order("named") with { To = "acme" }, Final)).To);

        var waiting = (await account.TryAsync(account.Order("waiting") with { To = Acme })).Value;
        var next = Site.Policy("booked", rules: rules, after: policy);
        await Site.Site.DoAsync(Site.Site.Admins.ChangePolicy(key, policy, next), next.ToUtf8());
        await account.UntilAsync("waiting", Dropped);
        Assert.Equal(waiting.Nonce, (await account.PayAsync(account.Order("anew") with { To = "acme" }, Final)).Nonce);
    }

    [Fact]
    public async Task Rights_on_its_key_or_cluster_open_an_account_and_no_others_do()
    {
        var account = await Site.OpenAsync();
        var payment = await account.PayAsync(account.Order("seen"), Final);
        await Site.Site.ChangeRightsAsync(
            "grant see to client/see on cluster 1",
            "grant file to client/file on cluster 1",
            "grant file,execute to client/pay on key 1/treasury",
            "grant all to client/nova on cluster 2",
            "grant all to client/next on key 1/other"
        );
        Assert.Equal(
            "FindPayment GetAccount GetAddressBook GetBalances GetBatch GetLedger GetPayment GetWatch ListAccounts ListAddressPayments "
                + "ListChains ListInternalTransfers ListPayments ListPrices ListReconciliations ListStrangers ListSweeps Preview",
            await OpenToAsync("client/see")
        );
        Assert.Equal(
            "FindPayment GetAccount GetBalances GetLedger GetPayment GetWatch ListAccounts ListAddressPayments "
                + "ListChains ListInternalTransfers ListPayments ListPrices ListReconciliations",
            await OpenToAsync("admin/1")
        );
        Assert.Equal("OpenAccount Reconcile", await OpenToAsync("client/file"));
        Assert.Equal("Cancel CancelBatch OpenAccount Reconcile RepairAccount Send SpeedUp SubmitSigned", await OpenToAsync("client/pay"));
        Assert.Equal(
            ("ListChains", "ListChains", ""),
            (await OpenToAsync("client/nova"), await OpenToAsync("client/next"), await OpenToAsync("client/stranger"))
        );
        var nova = Site.Site.As("client/nova").Wallet;
        var check = new ChainCheckOrder { Chain = "none" };
        Assert.Equal(RefusalCode.CallerRefused, (await nova.CheckChainAsync(check, Cancellation)).Refusal?.Code);
        Assert.Equal(RefusalCode.ChainUnknown, (await nova.CheckChainAsync(check with { Cached = true }, Cancellation)).Refusal?.Code);
        Assert.Equal(
            (await nova.GetAccountAsync("none", Cancellation)).Refusal,
            (await nova.GetAccountAsync(account.Name, Cancellation)).Refusal
        );

        // The grid's own checks tell of an account's chain, and of no other account. Other tests open some in cluster 2.
        var chain = (await Site.Site.As("client/see").GetChecksAsync(Cancellation)).Value.Findings;
        Assert.Contains(chain, finding => finding.Check == "blocks");
        Assert.All(chain, finding => Assert.NotNull(finding.Account));
        var told = (await Site.Site.As("client/nova").GetChecksAsync(Cancellation)).Value.Findings;
        var own = (await nova.ListAccountsAsync(new() { Limit = PageQuery.LimitMax }, Cancellation)).Value.Items;
        Assert.All(told, finding => Assert.Contains(own, seen => seen.Name == finding.Account));

        async Task<string> OpenToAsync(string caller)
        {
            var (wallet, passed) = (Site.Site.As(caller).Wallet, new List<string>());
            var all = new PageQuery { Limit = PageQuery.LimitMax };
            object[] values =
            [
                payment.RequestId!,
                all,
                account.Order("seen"),
                new ReplacementOrder(),
                Filled.Of<SignedPayment>(),
                Cancellation,
                account.Name,
                Filled.Of<AccountOpening>() with
                {
                    Cluster = VaultSite.Cluster,
                    KeyId = VaultSite.Treasury,
                    UsedElsewhere = null,
                },
            ];

            // The others would have this site's chain watched. Rights/frozen/rights.txt has what they need.
            var methods = typeof(IWallet)
                .GetMethods()
                .Where(method => method.GetParameters().All(parameter => values.Any(parameter.ParameterType.IsInstanceOfType)));
            foreach (var method in methods)
            {
                var outcome = await (dynamic)
                    method.Invoke(
                        wallet,
                        [.. method.GetParameters().Select(parameter => values.Single(parameter.ParameterType.IsInstanceOfType))]
                    )!;
                var isOpen = outcome is Outcome<Page<WalletAccountStatus>> listed
                    ? listed.Value.Items.Any(seen => seen.Name == account.Name)
                    : ((Refusal?)outcome.Refusal)?.Code != RefusalCode.CallerRefused;
                if (isOpen)
                    passed.Add(method.Name[..^"Async".Length]);
            }

            return string.Join(' ', passed.Order(StringComparer.Ordinal));
        }
    }

    [Fact]
    public async Task Administrator_sees_no_account_of_a_key_that_does_not_list_them()
    {
        var policy = Site.Policy("others");
        await Site.MakeKeyAsync(policy with { Admins = policy.Admins[1..] });
        var (own, other) = (await Site.OpenAsync(), await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId }));
        var payment = await other.SendAsync("unseen");
        var admin = Site.Site.As("admin/1");

        var listed = (await admin.Wallet.ListAccountsAsync(new() { Limit = PageQuery.LimitMax }, Cancellation)).Value.Items;

        Assert.Equal([own.Name], listed.Select(seen => seen.Name).Intersect([own.Name, other.Name]));
        Assert.Equal(RefusalCode.CallerRefused, (await admin.Wallet.GetBalancesAsync(other.Name, Cancellation)).Code());
        Assert.Equal(RefusalCode.CallerRefused, (await admin.Wallet.FindPaymentAsync(payment.RequestId!.Value, Cancellation)).Code());
        Assert.NotNull((await admin.GetRequestAsync(payment.RequestId.Value, Cancellation)).Refusal);
        Assert.DoesNotContain((await admin.ListRequestsAsync(new(), Cancellation)).Value.Items, seen =>
            seen.RequestId == payment.RequestId
        );
    }

    [Fact]
    public async Task In_a_statement_text_stays_text_and_only_what_is_final_counts()
    {
        var account = await Site.OpenAsync();
        var paid = await account.PayAsync(account.Order("007", "1.5") with { Purpose = "=SUM(A1),\"x\"; @cmd" }, Final);
        var dropped = await account.SendAsync("dropped");
        await account.CancelAsync("dropped");

        using var csv = new StringWriter();
        Assert.Equal(2, (await Site.Wallet.WriteStatementAsync(account.Name, csv, null, null, Cancellation)).Value);
        using var parser = new Microsoft.VisualBasic.FileIO.TextFieldParser(new StringReader(csv.ToString())) { Delimiters = [","] };
        var names = parser.ReadFields()!;
        var (newer, older) = (names.Zip(parser.ReadFields()!).ToDictionary(), names.Zip(parser.ReadFields()!).ToDictionary());
        Assert.Equal(("1", "0", "0"), (newer["amount"], newer["paid"], newer["fee"]));
        Assert.Equal(("007", "1.5", paid.Fee, "'=SUM(A1),\"x\";' @cmd"), (older["id"], older["paid"], older["fee"], older["purpose"]));
        Assert.Equal(
            1,
            (await Site.Wallet.WriteStatementAsync(account.Name, TextWriter.Null, paid.Ordered, dropped.Ordered, Cancellation)).Value
        );
    }
}
