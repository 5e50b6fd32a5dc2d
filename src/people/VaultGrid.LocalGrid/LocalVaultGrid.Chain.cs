using System.Collections.Immutable;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.LocalGrid;

/// <content>The grid's own chain.</content>
public sealed partial class LocalVaultGrid
{
    /// <summary>What the silos call the grid's own chain.</summary>
    public const string ChainName = "local";

    // Where the first contract of anvil's first account always is.
    private static readonly Asset PlayMoney = new("USDC", 6, EthereumAddress.Parse("0x5FbDB2315678afecb367f032d93F642f64180aa3").Value);

    private ImmutableArray<Model.Effects.Token> PlayTokens =>
        _options.HasNames
            ? [Model.Effects.Token.Parse($"eip155:31337/{PlayMoney.Contract} {PlayMoney.Symbol} {PlayMoney.Decimals}").Value]
            : [];

    private LocalChain OwnChain => Chain ?? throw new InvalidOperationException("The grid has no chain of its own.");

    /// <summary>The grid's own chain, once it is started; null without <see cref="LocalGridOptions.Chain"/>.</summary>
    public LocalChain? Chain { get; private set; }

    /// <summary>
    /// Opens an account under a key's name on that chain. One that has never paid and has no coins gets 100 ETH and a million USDC.
    /// </summary>
    public async Task<WalletAccountStatus> OpenFundedAccountAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken)
    {
        var chain = OwnChain;
        var opening = new AccountOpening
        {
            Name = key.ToString(),
            Chain = ChainName,
            Cluster = cluster,
            KeyId = key,
        };
        var account = Steps.Done(
            await Client.Wallet.OpenAccountAsync(opening, cancellationToken).ConfigureAwait(false),
            $"the account '{key}'"
        );
        var address = EthereumAddress.Parse(account.Address).Value;
        if (
            account.Payments > 0
            || !Steps
                .Done(await chain.Client.BalanceAsync(address, cancellationToken: cancellationToken).ConfigureAwait(false), "its balance")
                .IsZero
        )
            return account;
        await chain.FundAsync(address, WeiOf("100"), cancellationToken).ConfigureAwait(false);
        await chain.MintAsync(PlayMoney, address, PlayMoney.ParseAmount("1000000").Value, cancellationToken).ConfigureAwait(false);

        // Until it is in a final block, the money would be unexplained in books that begin.
        await chain.MineAsync(3, cancellationToken).ConfigureAwait(false);
        return account;
    }

    /// <summary>Gives a customer a deposit address, and has the customer pay so many ETH to it. Answers the address.</summary>
    public async Task<string> DepositAsync(string account, string customer, string ether, CancellationToken cancellationToken)
    {
        var chain = OwnChain;
        var given = await Client.Wallet.GetAddressesAsync(account, [customer], NewVerifier(), cancellationToken).ConfigureAwait(false);
        var address = Steps.Done(given, $"the address of {customer}")[0].Address;
        var transfer = new EvmCall(EthereumAddress.Parse(address).Value) { Value = WeiOf(ether) };
        await chain.TransactAsync(transfer, cancellationToken).ConfigureAwait(false);
        return address;
    }

    private UInt256 WeiOf(string ether) => OwnChain.Settings().Assets()[0].ParseAmount(ether).Value;

    private async Task StartChainAsync(LocalChainOptions options, CancellationToken cancellationToken)
    {
        Say("starting a local chain");
        Chain = await LocalChain.StartAsync(Path.Combine(Directory, LeftGrid.ChainPart), options, cancellationToken).ConfigureAwait(false);
        if (
            Steps
                .Done(
                    await Chain.Client.CodeAsync(PlayMoney.Contract!.Value, cancellationToken: cancellationToken).ConfigureAwait(false),
                    "the chain's token"
                )
                .Length == 0
        )
            await Chain.DeployTokenAsync(PlayMoney.Symbol, PlayMoney.Decimals, cancellationToken).ConfigureAwait(false);

        var settings = Chain.Settings();
        settings.PollInterval = TimeSpan.FromMilliseconds(250);
        if (options.BlockTime is null)
            settings.BlocksOnDemand = true;
        settings.Tokens[PlayMoney.Symbol] = new TokenSettings
        {
            Address = PlayMoney.Contract.Value.ToString(),
            Decimals = PlayMoney.Decimals,
        };
        SetForSilos(ChainConfiguration.Of(ChainName, settings));
    }
}
