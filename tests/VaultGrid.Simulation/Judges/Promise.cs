namespace VaultGrid.Simulation;

/// <summary>What a life checks. In this order come the promises of every moment, of a lull, and of the repair.</summary>
internal enum Promise
{
    /// <summary>No call ends in an exception or in an enclave's fault, and no silo logs a bug.</summary>
    NoFault,
    NonceUsedOnce,
    OneVersionPerNumber,
    PolicyNeverGoesBack,

    /// <summary>Every policy in force at a node was approved on top of one that was in force.</summary>
    PolicyFollowsOneInForce,

    /// <summary>No policy is in force that the administrators did not have executed.</summary>
    NoRejectedPolicy,

    /// <summary>No node opens more than f shares of a version.</summary>
    SharesStayApart,

    /// <summary>After its receipts nothing is signed until the lift.</summary>
    FreezeHolds,

    /// <summary>A second after its receipts, an honest silo offers no transaction of the key for the first time.</summary>
    FreezeHoldsSigned,

    /// <summary>No lift ends a freeze that came after it was written.</summary>
    OldLiftEndsNothing,
    SamePublicKey,
    IdPaidOnce,

    /// <summary>What is encrypted after a Domain's rotation was answered is under no earlier master key.</summary>
    NewestKeyEncrypts,

    /// <summary>A payment that is called final was paid, and a dropped or cancelled one never is.</summary>
    EndIsTrue,

    /// <summary>No payment changes its phase in a way that <see cref="Grains.Wallets.PaymentMoves"/> doesn't list.</summary>
    MovesAreListed,

    /// <summary>Nothing is signed above a permit's limit, outside its list, without approvals, or within a delay.</summary>
    RulesHold,
    TotalHolds,

    /// <summary>While all holders are up and honest, no payment within a total is refused, and the grid shows what is left.</summary>
    TotalIsPaid,

    /// <summary>The same after the total has refused other payments.</summary>
    RefusedCostsNothing,

    /// <summary>While machines are in trouble, a total gives as much as the manual says.</summary>
    PartOfTotalIsPaid,
    ListedPayeeUnpaid,

    /// <summary>What leaves an address never exceeds what was cleared or released there, however the signature is asked for.</summary>
    HeldFundsStay,
    DepositCreditedOnce,
    OneCustomerPerAddress,

    /// <summary>A deposit that the reviewer has refused or blocked is not called final.</summary>
    ReviewHolds,

    /// <summary>A later event about a deposit has a higher version.</summary>
    VersionsRise,

    /// <summary>A backend that books by events alone has every payment that the chain has, and has refunded none of them.</summary>
    BooksAreTrue,

    /// <summary>A refusal, or an end without payment, has a cause that was true at some moment of the call.</summary>
    RefusalIsDue,
    WaitNamesItsCause,

    /// <summary>A cancellation whose own call was refused is not stored any more.</summary>
    RefusalLeavesNothing,

    /// <summary>Without an operator, and with up to f holders away, every payment that the model allows ends.</summary>
    DuePaymentsEnd,

    /// <summary>A payment that gives way blocks no other by a nonce that it couldn't use when it took it.</summary>
    NonceOnlyWhenPayable,

    /// <summary>An alarm names a payment that was signed, or keeps its place, and blocks a due one.</summary>
    StandstillRaisesAlarm,

    /// <summary>While a payment or a deposit is overdue, one of the grid's own checks is not ok.</summary>
    OverdueFailsCheck,

    /// <summary>Every node is a member, every holder has its share, and no lost share counts.</summary>
    GridIsMended,
    KeySigns,

    /// <summary>Every change that was filed is in force, or has ended and says why.</summary>
    ChangesEnd,

    /// <summary>A payee whose removal the quorum has approved is not paid, whichever change came between the approvals.</summary>
    RemovalActs,

    /// <summary>What was ordered for a listed payee doesn't first leave a silo once that payee is removed, even if it is signed.</summary>
    RemovalStopsSigned,
    RefreshEnds,

    /// <summary>Every share that is left is of the newest version, under the policy that the quorum enacted last.</summary>
    NobodyStaysBehind,
    PaymentsEnd,
    DepositsCredited,

    DepositsSwept,

    /// <summary>A Bitcoin account shows what the blocks give it, whatever has passed a pool.</summary>
    BalanceIsTrue,

    /// <summary>A database that has lost orders raises its alarm, and no other does.</summary>
    DatabaseAlarmIsTrue,

    /// <summary>Accounts, ledgers and watchers report nothing that <c>doctor</c> would complain of.</summary>
    WalletIsHealthy,

    /// <summary>
    /// A statement's lines lead from its opening to the chain's balance, and need no unexplained line that the books lack.
    /// </summary>
    StatementAddsUp,
    CallsEnd,

    /// <summary>While one node of three is lost, the wallet pays without anybody accepting lacks.</summary>
    WalletOutlivesOneNode,
}

internal sealed record Failure(Promise Promise, string How);
