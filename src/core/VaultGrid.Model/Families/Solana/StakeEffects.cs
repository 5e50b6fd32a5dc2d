using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Solana;

/// <summary>
/// What staking means. Every instruction is <see cref="EffectKind.Staking"/>, which a client's permit must name. One by which SOL can reach
/// somebody else is a transfer or a change of ownership too.
/// </summary>
internal sealed class StakeEffects(SolanaEffects effects)
{
    private const ulong MaxTime = 253_402_300_799;

    /// <summary>
    /// Reads a stake account that is funded, opened for its funder alone and perhaps delegated; returns how many instructions that took.
    /// They must stand in a row: anything between them could give the account other authorities, or more SOL.
    /// </summary>
    public int ReadNewStake(ReadOnlySpan<SolanaInstruction> calls)
    {
        if (
            calls is not [var creation, var opening, ..]
            || SystemInstructions.LamportsFor(SolanaPrograms.Stake, creation) is not { } lamports
        )
            return 0;
        var (funder, account) = (creation[0], creation[1]);
        if (StakeInstruction.Of(opening) != new StakeInstruction.Opening(funder, funder, null) || opening[0] != account)
            return 0;

        var validator =
            calls is [_, _, var third, ..] && StakeInstruction.Of(third) is StakeInstruction.Delegation to && third[0] == account
                ? to.Validator
                : null;
        var receiver = validator ?? funder;
        var stakes =
            $"stakes {effects.Sol(lamports)} of {funder} with {(validator is null ? "no validator yet" : $"the validator {validator}")}";
        effects.Add(
            Staking(creation, receiver, stakes) with
            {
                Amount = lamports,
                Source = funder,
                AsCall = effects.Payment(creation, lamports, funder, account),
            }
        );

        // An account with a key of its own may be a deposit address that is still empty. One from a seed can't be.
        var makes = $"makes {account} a stake account";
        var made = creation.Accounts[1].IsSigner
            ? SolanaEffects.Control(creation, account, funder, $"{makes} of {funder}, with all that it has and gets")
            : Staking(creation, receiver, makes);
        effects.Add(made with { AsCall = SolanaEffects.Control(creation, account, SolanaPrograms.Stake, makes) });
        effects.Add(Staking(opening, receiver, $"lets only {funder} manage and withdraw that stake"));
        if (validator is null)
            return 2;
        effects.Add(Staking(calls[2], validator, $"delegates that stake to {validator}"));
        return 3;
    }

    /// <summary>Tells the effects of an instruction by itself; false where it isn't read.</summary>
    public bool Read(SolanaInstruction call)
    {
        switch (StakeInstruction.Of(call))
        {
            case StakeInstruction.Opening(var staker, var withdrawer, var lockup):
                effects.Add(Staking(call, withdrawer, $"opens the stake account {call[0]}"));
                HandsOver(call, new(staker, MayWithdraw: false));
                HandsOver(call, new(withdrawer, MayWithdraw: true));
                if (lockup is not null)
                    Locks(call, lockup);
                return true;
            case StakeInstruction.Handover handover:
                effects.Add(Staking(call, handover.Heir, $"changes an authority of the stake account {call[0]}"));
                HandsOver(call, handover);
                return true;
            case StakeInstruction.Lockup lockup:
                effects.Add(Staking(call, lockup.Custodian, $"changes the lockup of the stake account {call[0]}"));
                Locks(call, lockup);
                return true;
            case StakeInstruction.Delegation(var validator):
                effects.Add(
                    Staking(call, validator, $"stakes ALL of the stake account {call[0]} with the validator {validator}") with
                    {
                        Amount = null,
                    }
                );
                return true;
            case StakeInstruction.Deactivation:
                effects.Add(Staking(call, AuthorityOf(call, 1), $"unstakes the stake account {call[0]}; its SOL stays there"));
                return true;
            case StakeInstruction.Move(var from, var to, { } lamports):
                effects.Add(
                    Staking(
                        call,
                        AuthorityOf(call, 2),
                        $"moves {effects.Sol(lamports)} from the stake account {from} to {to}, under the same authorities"
                    )
                );
                return true;

            // Merged into an activating stake, idle SOL is staked too.
            case StakeInstruction.Move(var from, var to, null):
                effects.Add(
                    Staking(
                        call,
                        AuthorityOf(call, 2),
                        $"merges ALL of the stake account {from} into {to}, under the same authorities"
                    ) with
                    {
                        Amount = null,
                    }
                );
                return true;
            case StakeInstruction.Withdrawal(var withdrawer, var to, var lamports):
                effects.Add(Staking(call, withdrawer, $"withdraws {effects.Sol(lamports)} from the stake account {call[0]} to {to}"));
                if (to != withdrawer)
                    effects.Pays(effects.Payment(call, lamports, call[0], to) with { AsCall = SolanaEffects.Call(call) });
                return true;
            default:
                return false;
        }
    }

    private static Effect Staking(SolanaInstruction call, string? receiver, string text) =>
        SolanaEffects.Of(call, EffectKind.Staking, text) with
        {
            Asset = Effect.Coin,
            Beneficiary = receiver,
            Contract = SolanaPrograms.Stake,
            AsCall = SolanaEffects.Call(call),
        };

    // The program looks for its authority among all signers, so of several none is known to be it.
    private static string? AuthorityOf(SolanaInstruction call, int stakeAccounts) =>
        call.Accounts.Skip(stakeAccounts).Where(account => account.IsSigner).Distinct().ToList() is [var only] ? only.Address : null;

    private void HandsOver(SolanaInstruction call, StakeInstruction.Handover handover)
    {
        var power = handover.MayWithdraw ? "withdraw ALL of" : "delegate and unstake";
        Controls(call, handover.Heir, $"lets {handover.Heir} {power} the stake account {call[0]}");
    }

    private void Locks(SolanaInstruction call, StakeInstruction.Lockup lockup)
    {
        var time = lockup.Time switch
        {
            null => "the time that it has",
            <= MaxTime and { } seconds => UtcTime.Format(DateTimeOffset.FromUnixTimeSeconds((long)seconds)),
            { } seconds => $"the Unix time {unchecked((long)seconds)}",
        };
        var epoch = lockup.Epoch is { } number ? $"epoch {number}" : "the epoch that it has";
        var custodian = lockup.Custodian ?? "its custodian";
        Controls(call, lockup.Custodian, $"locks the stake account {call[0]} until {time} and {epoch}, unless {custodian} agrees");
    }

    private void Controls(SolanaInstruction call, string? heir, string text) =>
        effects.Controls(call, call[0], heir, text, SolanaEffects.Call(call));
}
