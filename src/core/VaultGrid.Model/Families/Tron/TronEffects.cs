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

    private readonly List<Effect> _effects = [];
    private readonly List<string> _warnings = [];

    public static string Chain => TronFamily.Instance.Chain;

    public IEnumerable<string> Warnings => _warnings.Distinct();

    public TokenBook Tokens => tokens;

    public EthereumAddress? Owner => transaction.Owner;

    private string? Account => Owner is { } owner ? TronAddress.Of(owner) : null;

    public Outcome<IReadOnlyList<Effect>> Read()
    {
        var read = transaction.Type switch
        {
            TronTransaction.Transfer => Parse(TronTransaction.TransferFields).Then(Transfers),
            TronTransaction.Trigger => Parse(TronTransaction.TriggerFields).Then(Triggers),
            TronTransaction.PermissionUpdate => Parse(TronTransaction.UpdateFields).Then(Permits),
            _ => Unread(),
        };
        if (read.Refusal is { } refusal)
            return refusal;

        // Other keys may sign beside this one, for an account that the key's administrators have never heard of.
        if (transaction.Permission > 0)
            Add(Of(EffectKind.Call, $"signs under permission {transaction.Permission} of {Account ?? "an account"}"));
        return _effects;
    }

    public void Add(Effect effect) => _effects.Add(effect);

    public void Warn(string what) => _warnings.Add(what);

    private static Outcome<EthereumAddress> AddressIn(ProtoMessage message, int field) =>
        TronAddress.From(message.Bytes(field)) is { } address ? address : NoAddress();

    private static Refusal NoAddress() => TronTransaction.Malformed("an address is not the byte 0x41 and 20 more");

    private Outcome<ProtoMessage> Parse((int, Holds)[] fields) =>
        Owner is null ? NoAddress() : ProtoMessage.Parse(transaction.Contract, $"the {transaction.TypeName}", fields);

    private Outcome<Done> Unread()
    {
        Add(
            Of(
                EffectKind.Call,
                $"makes a {transaction.TypeName} with the data {MessageText.ShowData(transaction.Contract)}: {UnreadCall.Unknown}"
            ) with
            {
                HidesCalls = true,
            }
        );
        return default(Done);
    }

    private Outcome<Done> Transfers(ProtoMessage transfer) =>
        AddressIn(transfer, 2)
            .Then<Done>(to =>
            {
                Add(Payment(Effect.Coin, transfer.Number(3), to) with { IsPlainPayment = true });
                return default(Done);
            });

    private Outcome<Done> Triggers(ProtoMessage trigger)
    {
        if (!AddressIn(trigger, 2).Is(out var contract, out var refusal))
            return refusal;
        var (sun, data, units) = (trigger.Number(3), trigger.Bytes(4), trigger.Number(5));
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
            Add(Along(Payment($"TRC-10:{trigger.Number(6)}", units, contract)));
        if (data.Length > 0)
            TronCalls.Read(this, contract, data);
        return default(Done);
    }

    // The update replaces all of the account's permissions, so each key that it names gains.
    private Outcome<Done> Permits(ProtoMessage update)
    {
        foreach (var (field, role) in new[] { (2, "the owner"), (3, "the witness"), (4, "an active") })
        {
            foreach (var permission in update.All(field))
            {
                if (Permits(permission, role).Refusal is { } refusal)
                    return refusal;
            }
        }

        Warn($"changes who controls {Account}: a key that isn't named loses all power over it");
        return update.All(2).Any() ? default(Done) : TronTransaction.Malformed("it names no owner");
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
        if (!ProtoMessage.Parse(bytes, "a Tron permission", fields).Is(out var permission, out var refusal))
            return refusal;
        if (permission.All(7).Count() is var count && (count == 0 || _effects.Count + count > MostKeys))
            return TronTransaction.Malformed($"a permission has no key, or all have more than {MostKeys}");
        var operations = permission.Bytes(6) is [_, ..] bits ? $", for the operations {MessageText.ShowData(bits)}" : "";
        foreach (var entry in permission.All(7))
        {
            if (
                !ProtoMessage.Parse(entry, "a Tron permission's key", (1, Holds.Bytes), (2, Holds.Number)).Is(out var key, out refusal)
                || !AddressIn(key, 1).Is(out var holder, out refusal)
            )
                return refusal;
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
        if (amount > 0 && tokens.Find(Chain, payee) is { } token)
            Warn($"{payee} is the contract of {token.Symbol}: what is paid there is lost");
        var text = $"pays {BriefText.Amount((ulong)amount, Chain, asset, tokens)} of {Account} to {payee}";
        return Of(EffectKind.Transfer, text) with { Asset = asset, Amount = (ulong)amount, Beneficiary = payee };
    }

    private Effect Of(EffectKind kind, string text) =>
        new()
        {
            Kind = kind,
            Chain = Chain,
            Text = text,
            Source = Account,
        };
}
