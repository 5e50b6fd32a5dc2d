using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tron.TronContractType;

namespace VaultGrid.Model.Tron;

/// <summary>
/// Staking, and lending what a stake yields, as java-tron's actuators carry them out. No TRX leaves the account by these.
/// What only comes back has the amount zero, so that a loan counts once under a total.
/// </summary>
internal sealed class TronStaking(TronEffects effects, TronContract contract)
{
    private const int MaxVotes = 30;
    private const ulong SunPerVote = 1_000_000;
    private const long BlocksPerHour = 1200,
        DefaultLockBlocks = 72 * BlocksPerHour;

    private string Account => contract.Address("owner_address");

    private string Receiver => contract.Address("receiver_address");

    private string Resource => contract.Resource.ToLowerInvariant().Replace('_', ' ');

    /// <summary>Returns no effects for what stays unread.</summary>
    public IReadOnlyList<Effect> Read(TronContractType type) =>
        type switch
        {
            FreezeBalanceV2Contract => [ChangesStake("stakes", "frozen_balance", $"for {Resource}")],
            UnfreezeBalanceV2Contract => [ChangesStake("unstakes", "unfreeze_balance", $"and gives up their {Resource} and votes")],
            CancelAllUnfreezeV2Contract => [Staking($"stakes again all TRX that {Account} is unstaking", amount: null)],
            WithdrawExpireUnfreezeContract => [Staking($"returns the unstaked TRX of {Account} to its balance", UInt256.Zero)],
            WithdrawBalanceContract => [Staking($"adds the rewards of {Account} to its balance", UInt256.Zero)],
            VoteWitnessContract when contract.All("votes").Count() <= MaxVotes => [.. contract.Votes.Select(Votes)],
            DelegateResourceContract => [Lends()],
            UnDelegateResourceContract => [TakesBack()],

            // An account of another type may pass for a contract, which can be lent nothing.
            AccountCreateContract when contract.Number("type") == 0 => [Activates(contract.Address("account_address"))],
            _ => [],
        };

    private Effect ChangesStake(string verb, string field, string more)
    {
        var sun = (ulong)contract.Number(field);
        return Staking($"{verb} {Trx(sun)} of {Account} {more}", sun);
    }

    private Effect Votes(TronContract vote)
    {
        var witness = vote.Address("vote_address");
        var sun = ((UInt256)(ulong)vote.Number("vote_count")).TryMultiply(SunPerVote, out var product) ? product : default(UInt256?);
        return Staking($"votes for {witness} with {Trx(sun)} staked by {Account}, in place of all earlier votes", sun) with
        {
            Beneficiary = witness,
        };
    }

    private Effect Lends()
    {
        var sun = (ulong)contract.Number("balance");
        var text = $"lends the {Resource} of {Trx(sun)} staked by {Account} to {Receiver}";
        if (contract.Number("lock") == 0)
            return Lending(text, sun, Receiver);

        var blocks = contract.Number("lock_period") is > 0 and var named ? named : DefaultLockBlocks;
        var period = $"{blocks} blocks (up to {((blocks - 1) / BlocksPerHour) + 1} h)";
        effects.Warn($"the loan is locked: it can't be taken back from {Receiver} for {period}");
        return Lending($"{text}, locked for {period}", sun, Receiver);
    }

    private Effect TakesBack() =>
        Lending($"takes back the {Resource} of {Trx((ulong)contract.Number("balance"))} staked by {Account} from {Receiver}", 0, Receiver);

    // Nodes lend only to an active account, so one permit covers both steps.
    private Effect Activates(string account) => Lending($"activates the account {account} at the cost of {Account}", 0, account);

    private Effect Staking(string text, UInt256? amount) =>
        effects.Of(EffectKind.Staking, text) with
        {
            Asset = Effect.Coin,
            Amount = amount,
            Beneficiary = Account,
        };

    private Effect Lending(string text, ulong amount, string receiver) =>
        effects.Of(EffectKind.Lending, text) with
        {
            Asset = Effect.Coin,
            Amount = amount,
            Beneficiary = receiver,
        };

    private string Trx(UInt256? sun) => BriefText.Amount(sun, TronEffects.Chain, Effect.Coin, effects.Tokens);
}
