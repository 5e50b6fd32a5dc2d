namespace VaultGrid.Grains.Wallets;

/// <summary>Tells which payments and callers are subject to screening.</summary>
internal static class ScreenedPayments
{
    /// <summary>True while a screener's verdict decides whether the payment gets its first signature.</summary>
    public static bool NeedsVerdictToSign(Payment payment) =>
        payment is { Screening: not null, State: PaymentState.AwaitsSignature } && !payment.IsCarried();

    /// <summary>True if a rule lets this caller sign after screening. Its orders wait for verdicts, so they can't expire quickly.</summary>
    public static bool CallerRequiresScreening(string caller, PaymentTerms terms) =>
        terms.Rules?.Rules.Any(rule => rule.Screener is not null && rule.Callers.Contains(PaymentTerms.ClientNameOf(caller))) is true;
}
