using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tron.ProtoMessage;

namespace VaultGrid.Model.Tron;

/// <summary>
/// What a contract does to the account that it names. That need not be the signer's own: an account can give its permissions to any key.
/// </summary>
internal sealed class TronEffects(TronTransaction transaction, TokenBook tokens)
{
    // An account has ten permissions of five keys each.
    private const int MostKeys = 50;

    // Permission 0 is the owner's, and 1 only produces blocks.
    private const int FirstActivePermission = 2;
    private const int OperationBytes = 32;

    private readonly List<Effect> _effects = [];
    private readonly List<string> _warnings = [];

    public static string Chain => TronFamily.Instance.Chain;

    public IEnumerable<string> Warnings => _warnings.Distinct();

    public TokenBook Tokens => tokens;

    public EthereumAddress? Owner => transaction.Owner;

    private string? Account => Owner is { } owner ? TronAddress.Of(owner) : null;

    public Outcome<IReadOnlyList<Effect>> Read()
    {
        var contract = TronContract.Of(transaction);
        var read = transaction.Type switch
        {
            TronContractType.TransferContract => contract.Then(Transfers),
            TronContractType.TriggerSmartContract => contract.Then(Triggers),
            TronContractType.AccountPermissionUpdateContract => contract.Then(Permits),
            _ => StakesOrCalls(contract),
        };
        if (read.Refusal is { } refusal)
            return refusal;
        if (transaction.Permission > 0)
            Add(AsProxy());
        return _effects;
    }

    public void Add(Effect effect) => _effects.Add(Named(effect) with { AsCall = effect.AsCall is { } call ? Named(call) : null });

    public void Warn(string what) => _warnings.Add(what);

    public Effect Of(EffectKind kind, string text) =>
        new()
        {
            Kind = kind,
            Chain = Chain,
            Text = text,
            Source = Account,
        };

    private Effect Named(Effect effect) => effect with { Operation = Enum.GetName(transaction.Type) };

    // Other keys may sign beside this one, for an account that the key's administrators have never heard of.
    private Effect AsProxy()
    {
        var call = Of(EffectKind.Call, $"signs under permission {transaction.Permission} of {Account ?? "an account"}");
        return Account is null || transaction.Permission < FirstActivePermission
            ? call
            : call with
            {
                Kind = EffectKind.Proxy,
                Beneficiary = Account,
                AsCall = call,
            };
    }

    private Outcome<Done> StakesOrCalls(Outcome<TronContract> parsed)
    {
        var text = $"makes a {transaction.TypeName} with the data {MessageText.ShowData(transaction.Contract)}: {UnreadCall.Unknown}";
        var call = Of(EffectKind.Call, text) with { HidesCalls = true };
        var read = parsed.Is(out var contract, out _) ? new TronStaking(this, contract).Read(transaction.Type) : [];
        foreach (var effect in read.Select(one => one with { AsCall = call }).DefaultIfEmpty(call))
            Add(effect);
        return default(Done);
    }

    private Outcome<Done> Transfers(TronContract transfer)
    {
        var payee = TronAddress.From(transfer.Bytes("to_address"))!.Value;
        Add(Payment(Effect.Coin, transfer.Number("amount"), payee) with { IsPlainPayment = true });
        return default(Done);
    }

    private Outcome<Done> Triggers(TronContract trigger)
    {
        var contract = TronAddress.From(trigger.Bytes("contract_address"))!.Value;
        var (sun, data, units) = (trigger.Number("call_value"), trigger.Bytes("data"), trigger.Number("call_token_value"));
        var call = Call.Of(new EffectList(null, tokens), contract, data, account: null);
        Effect Along(Effect payment) =>
            payment with
            {
                Contract = TronAddress.Of(contract),
                Function = call.Function,
                Arguments = call.Arguments,
                Data = data,
            };

        if (sun > 0 || data.Length == 0)
            Add(Along(Payment(Effect.Coin, sun, contract)));
        if (units > 0)
            Add(Along(Payment($"TRC-10:{trigger.Number("token_id")}", units, contract)));
        if (data.Length > 0)
            TronCalls.Read(this, contract, data);
        return default(Done);
    }

    // The update replaces all of the account's permissions, so each key that it names gains.
    private Outcome<Done> Permits(TronContract update)
    {
        foreach (var (field, role) in new[] { ("owner", "the owner"), ("witness", "the witness"), ("actives", "an active") })
        {
            foreach (var permission in update.All(field))
            {
                if (Permits(permission, role).Refusal is { } refusal)
                    return refusal;
            }
        }

        Warn($"changes who controls {Account}: a key that isn't named loses all power over it");
        return update.All("owner").Any() ? default(Done) : TronTransaction.Malformed("it names no owner");
    }

    private Outcome<Done> Permits(byte[] bytes, string role)
    {
        // Type, id, name, threshold, parent, operations and keys.
        (int, Holds)[] fields =
        [
            (1, Holds.Number),
            (2, Holds.Number),
            (3, Holds.Bytes),
            (4, Holds.Number),
            (5, Holds.Number),
            (6, Holds.Bytes),
            (7, Holds.Several),
        ];
        if (!ParseInner(bytes, "a Tron permission", fields).Is(out var permission, out var refusal))
            return refusal;
        if (permission.All(7).Count() is var count && (count == 0 || _effects.Count + count > MostKeys))
            return TronTransaction.Malformed($"a permission has no key, or all have more than {MostKeys}");
        var operations = permission.Bytes(6) is [_, ..] bits ? $", for the operations {OperationsIn(bits)}" : "";
        foreach (var entry in permission.All(7))
        {
            if (!ParseInner(entry, "a Tron permission's key", (1, Holds.Bytes), (2, Holds.Number)).Is(out var key, out refusal))
                return refusal;
            if (TronAddress.From(key.Bytes(1)) is not { } holder)
                return TronTransaction.Malformed(TronAddress.Fault);
            var heir = TronAddress.Of(holder);
            var text =
                $"gives {heir} the weight {key.Number(2)} of {permission.Number(4)} needed in {role} permission of {Account}{operations}";
            Add(Of(EffectKind.Ownership, text) with { Beneficiary = heir, HidesAssets = true });
        }

        return default(Done);
    }

    private Effect Payment(string asset, long amount, EthereumAddress to)
    {
        var payee = TronAddress.Of(to);
        var loss = amount > 0 ? LossAt(to) : null;
        if (loss is not null)
            Warn(loss);
        var text = $"pays {BriefText.Amount((ulong)amount, Chain, asset, tokens)} of {Account} to {payee}";
        return Of(EffectKind.Transfer, text) with { Asset = asset, Amount = (ulong)amount, Beneficiary = payee, Loss = loss };
    }

    private string? LossAt(EthereumAddress to)
    {
        var payee = TronAddress.Of(to);
        if (to.IsZero)
            return $"{payee} is the zero address: what is paid there is lost";
        return tokens.Find(Chain, payee) is { } token ? $"{payee} is the contract of {token.Symbol}: what is paid there is lost" : null;
    }

    // Each bit stands for the type with its number, the lowest bit first.
    private static string OperationsIn(byte[] bits) =>
        string.Join(
            ", ",
            from number in Enumerable.Range(0, Math.Min(bits.Length, OperationBytes) * 8)
            where (bits[number / 8] & (1 << (number % 8))) != 0
            select (TronContractType)number
        );
}
