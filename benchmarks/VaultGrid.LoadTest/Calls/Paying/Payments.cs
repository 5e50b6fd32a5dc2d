using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Client.Hosting;

namespace VaultGrid.LoadTest;

/// <summary>Payments by the client's own calls, each under an id of its own. A call ends when its payment is signed and stored.</summary>
internal sealed class Payments(LoadTarget target, string account, PaymentOrder template, PayeeBalance? balance)
{
    private const int UsualMost = 10_000;

    private readonly ConcurrentQueue<OrderedPayment> _ordered = new();
    private readonly IOwnCallWallet _wallet = target.Get<IOwnCallWallet>();
    private readonly int _most = target.Settings.MostPayments ?? UsualMost;
    private long _count;

    /// <summary>A preview tells before the load whether anything could be paid.</summary>
    public static async Task<Payments> OpenAsync(LoadTarget target, WalletAccountStatus account, CancellationToken cancellationToken)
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
        var preview = (await payer.OrEnd($"account '{account.Name}'").PreviewAsync(template, cancellationToken)).OrEnd("a payment");
        var balance = settings.ChainNode is { } node ? await PayeeBalance.ReadAsync(node, account, preview, cancellationToken) : null;
        var payments = new Payments(target, account.Name, template, balance);
        await Console.Error.WriteLineAsync(
            $"at most {payments._most} payments of {preview.Amount} {preview.Asset} from '{account.Name}' to {preview.To}, "
                + $"each with a fee of at most {preview.FeeCeiling} {preview.Coin}; their ids begin with {template.Id}"
        );
        return payments;
    }

    /// <summary>Null once the run has made as many as it may.</summary>
    public Func<Task<Failure?>>? Next()
    {
        var number = Interlocked.Increment(ref _count);
        return number > _most ? null : () => PayAsync(template with { Id = $"{template.Id}-{number}" });
    }

    public Task<PaymentCheck> CheckAsync() =>
        new PaymentAudit(target.Grid.Wallet, _wallet, account, target.Settings.Settle).RunAsync([.. _ordered], balance);

    private async Task<Failure?> PayAsync(PaymentOrder order)
    {
        var paid = await _wallet.PayAsync(account, order, CancellationToken.None);
        var isSigned = paid.Is(out var payment, out var refusal) && payment.State != PaymentStates.Unsigned;
        _ordered.Enqueue(new OrderedPayment(order, isSigned, refusal));
        return isSigned ? null : Failure.Of(refusal) ?? new Failure(PaymentStates.Unsigned, payment!.Reason?.Name, payment.Detail);
    }
}

/// <summary>An order, and what its call was told: that it is signed, a refusal, or neither.</summary>
internal sealed record OrderedPayment(PaymentOrder Order, bool IsSigned, Refusal? Refusal);
