using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Platform;

/// <summary>
/// Brings signed transactions to their chains for users who ask for it. The same transaction again is looked up, and sent again where the
/// chain has lost it.
/// </summary>
internal sealed class Recorder(PlatformHome home) : IDisposable
{
    private readonly List<EvmChain> _evm =
    [
        .. home.Settings.Chains.Values.Where(chain => chain.ChainId is not null).Select(chain => new EvmChain(chain)),
    ];

    private readonly List<(string Name, BitcoinChain Client)> _bitcoin =
    [
        .. home
            .Settings.Chains.Values.Where(chain => chain.IsBitcoin)
            .Select(chain => ($"bitcoin:{chain.Network}".ToLowerInvariant(), new BitcoinChain(chain))),
    ];

    public async Task<Outcome<ChainReceipt>> RecordAsync(string user, PlatformCall.Record call, CancellationToken cancellationToken)
    {
        var id = Hash256.Sha256(call.Transaction).ToString();
        if (!home.Ledger.IsRecorded(id) && home.Ledger.AdmitRequest(user) is { } barred)
            return barred;
        var receipt =
            _evm.Find(chain => $"eip155:{chain.ChainId}" == call.Chain) is { } evm
                ? await SendAsync(evm, call.Transaction, cancellationToken)
            : _bitcoin.Find(chain => chain.Name == call.Chain).Client is { } bitcoin
                ? await SendAsync(bitcoin, call.Transaction, cancellationToken)
            : new Refusal(RefusalCode.ChainUnknown, $"the platform '{home.Card.Name}' does not record on {call.Chain}");
        if (receipt.Refusal is null)
            home.Ledger.CountRecording(user, id);
        return receipt;
    }

    public void Dispose()
    {
        _evm.ForEach(chain => chain.Dispose());
        _bitcoin.ForEach(chain => chain.Client.Dispose());
    }

    private static async Task<Outcome<ChainReceipt>> SendAsync(EvmChain chain, byte[] bytes, CancellationToken cancellationToken)
    {
        if (!EthereumTransaction.DecodeSigned(bytes).Is(out var signed, out var refusal))
            return refusal;
        var sent = await chain.SendAsync(signed, cancellationToken);
        var status = (await chain.StatusAsync(signed.Hash, cancellationToken)).Is(out var known, out _) ? known : null;
        if (status?.Receipt is not { } receipt)
            return Pending(signed.Hash.ToString(), sent);
        return new ChainReceipt(
            signed.Hash.ToString(),
            !receipt.Succeeded ? "reverted"
                : status.Stage == TransactionStage.Final ? "final"
                : "included",
            receipt.BlockNumber
        );
    }

    // Bitcoin's nodes follow a transaction only for an account that they watch, and the platform is told none.
    private static async Task<Outcome<ChainReceipt>> SendAsync(BitcoinChain chain, byte[] bytes, CancellationToken cancellationToken) =>
        BitcoinTransaction.Parse(bytes).Is(out var signed, out var refusal)
            ? Pending(signed.Id.ToString(), await chain.SendAsync(signed, cancellationToken))
            : refusal;

    private static Outcome<ChainReceipt> Pending(string id, SendAnswer sent) =>
        sent.IsAccepted
            ? new ChainReceipt(id, ChainReceipt.Pending, 0)
            : new Refusal(sent.Verdict == SendVerdict.Unknown ? RefusalCode.ChainUnavailable : RefusalCode.ChainRefused, sent.Detail);
}
