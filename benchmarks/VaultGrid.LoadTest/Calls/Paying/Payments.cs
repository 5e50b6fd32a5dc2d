using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Client.Hosting;

namespace VaultGrid.LoadTest;

/// <summary>Payments by the client's own calls, each under an id of its own. A call ends when its payment is signed and stored.</summary>
internal sealed class Payments(LoadTarget target, WalletAccountStatus account, PaymentOrder template, PayeeBalance? balance)
{
    private readonly ConcurrentQueue<OrderedPayment> _ordered = new();
    private readonly IOwnCallWallet _wallet = target.Get<IOwnCallWallet>();

    /// <summary>A preview tells before the load whether anything could be paid.</summary>
    public static async Task<Payments> OpenAsync(
        LoadTarget target,
        WalletAccountStatus account,
        int most,
        CancellationToken cancellationToken
    )
    {
        var settings = target.Settings;
        var template = new PaymentOrder
        {
            Id = $"load-{RandomNumberGenerator.GetHexString(8, lowercase: true)}",
            To = settings.Payee ?? throw new UsageException("say with --to whom the payments go to"),
            Amount = settings.Amount,
            Asset = settings.Asset,
            Purpose = "load test",
        };
        var payer = await OwnCallPayer.OpenAsync(target.Grid, target.Get<TlsIdentity>(), account.Name, cancellationToken);
        var preview = (await payer.OrEnd($"account '{account.Name}'").PreviewAsync(template, cancellationToken)).OrEnd(
            $"{settings.Amount} to {template.To} (compare --amount and --to with the rules in 'vaultgrid key show')"
        );
        var balance = settings.ChainNode is { } node ? await PayeeBalance.ReadAsync(node, account, preview, cancellationToken) : null;
        await Console.Error.WriteLineAsync(
            $"at most {most} payments of {preview.Amount} {preview.Asset} from '{account.Name}' to {preview.To}, "
                + $"each with a fee of at most {preview.FeeCeiling} {preview.Coin}; their ids begin with {template.Id}",
            cancellationToken
        );
        return new Payments(target, account, template, balance);
    }

    public Task<PaymentCheck> CheckAsync(CancellationToken stop)
    {
        // Ethereum's blocks become final 32 at a time, after a quarter of an hour. Six of Bitcoin's may take hours.
        var usual = TimeSpan.FromMinutes(account.Chain.StartsWith("bitcoin:", StringComparison.Ordinal) ? 240 : 30);
        return new PaymentAudit(target.Grid.Wallet, _wallet, account.Name, target.Settings.Settle ?? usual, stop).RunAsync(
            [.. _ordered],
            balance
        );
    }

    public async Task<Failure?> PayAsync(long number)
    {
        var order = template with { Id = $"{template.Id}-{number}" };
        var paid = await _wallet.PayAsync(account.Name, order, CancellationToken.None);
        var isSigned = paid.Is(out var payment, out var refusal) && payment.State != PaymentStates.Unsigned;
        _ordered.Enqueue(new OrderedPayment(order, isSigned, refusal));
        return isSigned ? null : Failure.Of(refusal) ?? new Failure(PaymentStates.Unsigned, payment!.Reason?.Name, payment.Detail);
    }
}

/// <summary>An order, and what its call was told: that it is signed, a refusal, or neither.</summary>
internal sealed record OrderedPayment(PaymentOrder Order, bool IsSigned, Refusal? Refusal);
