using static VaultGrid.Model.Tron.ProtoMessage;
using static VaultGrid.Model.Tron.TronContractType;

namespace VaultGrid.Model.Tron;

/// <summary>A contract's own message, with its fields as java-tron's <c>protos/core/contract</c> names them.</summary>
internal sealed class TronContract
{
    private static readonly Field Owner = new(1, "owner_address", Form.Address);
    private static readonly Field[] Loan =
    [
        Owner,
        new(2, "resource", Form.Resource),
        new(3, "balance"),
        new(4, "receiver_address", Form.Address),
    ];
    private static readonly Field[] Vote = [new(1, "vote_address", Form.Address), new(2, "vote_count")];
    private static readonly string[] Resources = ["BANDWIDTH", "ENERGY", "TRON_POWER"];

    private readonly ProtoMessage _message;

    private TronContract(Field[] fields, ProtoMessage message) => (Fields, _message) = (fields, message);

    internal enum Form
    {
        Number,
        Flag,
        Resource,
        AccountType,
        Address,
        Data,
        Permission,
        Permissions,
        Votes,
    }

    public IReadOnlyList<Field> Fields { get; }

    public string Resource => Resources[Number("resource")];

    public IEnumerable<TronContract> Votes => All("votes").Select(vote => ParseVote(vote).Value);

    /// <summary>Refuses a type that isn't read, and a field that is unknown or doesn't have its form.</summary>
    public static Outcome<TronContract> Of(TronTransaction transaction) =>
        Parse(transaction.Contract, $"the {transaction.TypeName}", FieldsOf(transaction.Type));

    public long Number(string name) => _message.Number(NumberOf(name));

    public byte[] Bytes(string name) => _message.Bytes(NumberOf(name));

    public IEnumerable<byte[]> All(string name) => _message.All(NumberOf(name));

    public string Address(string name) => TronAddress.Of(TronAddress.From(Bytes(name))!.Value);

    private static Field[] FieldsOf(TronContractType type) =>
        type switch
        {
            TransferContract => [Owner, new(2, "to_address", Form.Address), new(3, "amount")],
            TriggerSmartContract =>
            [
                Owner,
                new(2, "contract_address", Form.Address),
                new(3, "call_value"),
                new(4, "data", Form.Data),
                new(5, "call_token_value"),
                new(6, "token_id"),
            ],
            AccountPermissionUpdateContract =>
            [
                Owner,
                new(2, "owner", Form.Permission),
                new(3, "witness", Form.Permission),
                new(4, "actives", Form.Permissions),
            ],
            AccountCreateContract => [Owner, new(2, "account_address", Form.Address), new(3, "type", Form.AccountType)],
            FreezeBalanceV2Contract => [Owner, new(2, "frozen_balance"), new(3, "resource", Form.Resource)],
            UnfreezeBalanceV2Contract => [Owner, new(2, "unfreeze_balance"), new(3, "resource", Form.Resource)],
            DelegateResourceContract => [.. Loan, new(5, "lock", Form.Flag), new(6, "lock_period")],
            UnDelegateResourceContract => Loan,
            VoteWitnessContract => [Owner, new(2, "votes", Form.Votes), new(3, "support", Form.Flag)],
            WithdrawBalanceContract or WithdrawExpireUnfreezeContract or CancelAllUnfreezeV2Contract => [Owner],
            _ => [],
        };

    private static Outcome<TronContract> ParseVote(byte[] bytes) => Parse(bytes, "a Tron vote", Vote);

    private static Outcome<TronContract> Parse(byte[] bytes, string what, Field[] fields)
    {
        if (fields is [])
            return TronTransaction.Malformed($"{what} is not read here");
        if (!ParseInner(bytes, what, [.. fields.Select(field => (field.Number, field.Holds))]).Is(out var message, out var refusal))
            return refusal;
        return fields.Select(field => FaultOf(field, message)).OfType<string>().FirstOrDefault() is { } fault
            ? TronTransaction.Malformed(fault)
            : new TronContract(fields, message);
    }

    private static string? FaultOf(Field field, ProtoMessage message) =>
        field.Form switch
        {
            Form.Address when TronAddress.From(message.Bytes(field.Number)) is null => TronAddress.Fault,
            Form.Resource when message.Number(field.Number) >= Resources.Length => "its resource is unknown",
            Form.Votes when message.All(field.Number).Any(vote => ParseVote(vote).Refusal is not null) => "a vote is malformed",
            _ => null,
        };

    private int NumberOf(string name) => Fields.First(field => field.Name == name).Number;

    internal sealed record Field(int Number, string Name, Form Form = Form.Number)
    {
        public Holds Holds =>
            Form switch
            {
                Form.Number or Form.Flag or Form.Resource or Form.AccountType => Holds.Number,
                Form.Permissions or Form.Votes => Holds.Several,
                _ => Holds.Bytes,
            };
    }
}
