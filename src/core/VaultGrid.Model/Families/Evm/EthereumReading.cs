using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>What signing an Ethereum transaction means.</summary>
public static class EthereumReading
{
    /// <summary>Reads a transaction for the account that signs it.</summary>
    /// <param name="transaction">A decoded transaction.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="tokens">The tokens whose amounts are told in whole units.</param>
    public static SigningReading Of(EthereumTransaction transaction, DerivationPath path, TokenBook tokens)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(tokens);
        var list = new EffectList(transaction.ChainNumber, tokens);
        if (transaction is Eip7702Transaction { Authorizations: var authorizations })
            Delegations(list, authorizations);
        if (transaction.To is { } to)
            KnownFunctions.Read(Call.Of(list, to, transaction.Data, null) with { Value = transaction.Value });
        else
            Creation(list, transaction);
        return new SigningReading
        {
            Parts = [new SigningPart(path, transaction.SigningHash)],
            Effects = list.ToImmutable(),
            Warnings = [.. list.Warnings.Union(TransactionWarnings.Of(transaction))],
            Chain = list.Chain,
            Fee = transaction.FeeLimit ?? UInt256.MaxValue,

            // Bound to no chain it can happen on each, and the nonce of one says nothing of another.
            Spends = transaction.ChainNumber is null ? [] : [$"{list.Chain}/nonce/{transaction.Nonce}"],
        };
    }

    private static void Creation(EffectList list, EthereumTransaction transaction)
    {
        var call = new Call(list, null, null) { Value = transaction.Value, Data = transaction.Data };
        call.Tell(
            EffectKind.Deployment,
            $"creates a contract from {transaction.Data.Length} bytes of code with Keccak-256 {Hex.Encode(Keccak256.Hash(transaction.Data.Span))}"
        );
        if (!transaction.Value.IsZero)
            call.PaysCoin(null);
    }

    private static void Delegations(EffectList list, IReadOnlyList<Eip7702Authorization> authorizations)
    {
        foreach (var authorization in authorizations)
        {
            // Chains pass over an authorisation that no key signed.
            if (list.IsFull || !authorization.RecoverAccount().Is(out var account, out _))
                continue;
            var code = authorization.Code;
            ulong? chain = authorization.ChainId == 0 ? null : authorization.ChainId;
            var where =
                chain is null ? " on EVERY chain"
                : chain is { } number && EffectList.NameOf(number) != list.Chain ? $" on chain {number}"
                : "";
            var does = code.IsZero
                ? $"takes the code of the account {account} away{where}"
                : $"gives the code of {code} all the power of the account {account}{where}, now and later";
            list.Add(
                new Effect
                {
                    Kind = code.IsZero ? EffectKind.Revocation : EffectKind.Delegation,
                    Chain = EffectList.NameOf(chain),
                    Text = $"{does}, if its nonce is then {authorization.Nonce}; this holds even if the call fails",
                    Beneficiary = code.IsZero ? null : code.ToString(),
                    Source = account.ToString(),
                }
            );
            if (!code.IsZero)
                list.Warn($"DELEGATION: whoever controls the code of {code} can do anything with {account}{where}, now and later");
        }
    }
}
