using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>Wires the components of one account together, from the bottom up. Only the turns of one grain activation use them.</summary>
internal sealed class ActiveAccount
{
    public ActiveAccount(AccountServices services, BlockchainAdapter chain, AccountState state)
    {
        var (grains, stores, keys, ledgers, requests, screenings, checkOrder, time) = services;
        Chain = chain;
        State = state;

        // The replicated ledger. Its replay needs components that append to the ledger, so the callback is bound late.
        var entries = new PayoutEntries(stores.Wallet);
        Ledger = state.Account.Parent is null ? ledgers.Create(state, chain, ReplayLedgerAsync) : new ParentAccountLedger(grains, state);
        Barrier = new LedgerBarrier(state, Ledger, entries);
        Maintenance = new AccountMaintenance(state, Ledger, Barrier);

        // The components that build unsigned transactions.
        var held = new ScreeningHolds(chain, state, stores.Deposits);
        var onChain = chain.OpenAccount(state, held);
        var terms = new AccountPolicyReader(grains, keys.Authorities, keys.Freezes, chain, state, time);
        var gapOffers = new NonceGapPreapprovals(onChain, state);
        var writer = new PaymentBuilder(grains, keys.Totals, chain, onChain, state, terms, held, gapOffers, time);

        // The checks that can make a payment wait.
        var screening = new PaymentScreening(screenings, onChain, state, terms, time);
        var external = new ExternalTransactions(stores.External, stores.Wallet, stores.Deposits, state);
        var finder = onChain.OpenFinder(external, new AccountHistoryCheck(grains, state, Ledger));
        var externalCheck = new DoublePaymentCheck(onChain, finder, external, state, chain.PollInterval, time);
        var checks = checkOrder.Create(state, onChain, terms, externalCheck, screening);

        // Signing, broadcasting and tracking.
        var locks = new RequestLocks();
        var results = new SigningResults(requests, onChain, state, checks);
        var dropper = new PaymentDropper(requests, onChain, state, checks, results, locks);
        var nonces = new NonceAllocator(onChain, state, checks, dropper);
        var signing = new PaymentSigning(requests, state, checks, nonces, results, dropper, locks, time);
        var finality = new FinalityCheck(chain, state, time);
        var hold = new FreezeHold(keys.Freezes, terms, state);
        Sending = new PaymentSending(Ledger, entries, onChain, state, hold, chain.PollInterval, time);
        Pipeline = new PaymentPipeline(state, signing, Sending);
        Signatures = new CallerSignedTransactions(onChain, state, checks, results, Pipeline);
        Tracker = new PaymentTracker(chain, onChain, state, finality, dropper, Sending, terms);

        // The components that unblock waiting payments: fee bumps, nonce gap fillers, policy changes and screening verdicts.
        var replacements = new FeeReplacementBuilder(chain, onChain, terms, new CoveringCalls(requests, time), time);
        Replacer = new PaymentReplacer(onChain, state, replacements, dropper, Pipeline);
        Stopper = new PaymentStopper(state, Replacer, time);
        FeeBumper = new FeeBumper(chain, onChain, state, Replacer);
        var fillerWriter = new NonceGapFillerBuilder(chain, onChain, state, terms, held, writer);
        NonceGapFiller = new NonceGapFiller(onChain, state, terms, fillerWriter, nonces, dropper, Pipeline, time);
        Standstill = new StandstillWatch(onChain, state, time);
        Policy = new PolicyWatch(state, terms, dropper, () => NonceGapFiller.IsBackingOff, time);
        Verdicts = new PaymentScreeningVerdicts(state, terms, screening, checks, nonces, gapOffers, dropper, Barrier, time);
        Poller = new AccountPoller(this, time);

        // The components that report balances and take orders for single payments.
        var reserved = new ReservedFunds(chain, state, finality, time);
        Balances = new AccountBalances(chain, onChain, terms, reserved, held);
        Intake = new OrderIntake(onChain, state, reserved, writer, checks, screening, nonces);
        Desk = new PaymentCommands(state, writer, Intake, Policy, Verdicts, Pipeline);

        // The components that build, store and sign batches of payouts.
        var batches = new StoredBatches(stores.Wallet, state);
        var batchWriter = new BatchWriter(grains, keys.Members, chain, onChain, state, terms, held, gapOffers, writer);
        BatchSigning = new BatchSigning(requests, state, batches, checks, signing, Sending, time);
        BatchIntake = new BatchIntake(state, batches, reserved, writer, batchWriter, checks, screening, nonces);
        Batches = new PayoutBatchCommands(state, batches, BatchIntake, BatchSigning, Policy, Verdicts, Pipeline, Replacer, Stopper);

        // Recovering payments from the chain and from the ledger.
        var adopted = new ExternalPaymentImporter(chain, state, terms, finder, dropper, time);
        var adoption = new ExternalTransactionResolver(onChain, state, Ledger, entries, external, finder, adopted);
        External = new ExternalTransactionCommands(chain, state, Ledger, terms, external, finder, externalCheck, adoption, NewIssuer);
        var commits = new LedgerRestorer(stores.Wallet, onChain, state, time);
        Replay = new AccountReplay(chain, state, terms, commits, dropper, BatchSigning, external, externalCheck);

        AddressIssuer NewIssuer() => new(grains, stores.Deposits, stores.Wallet, chain, state.Account);
    }

    public ChainLink Chain { get; }

    public AccountState State { get; }

    public ILedger Ledger { get; }

    public LedgerBarrier Barrier { get; }

    public AccountMaintenance Maintenance { get; }

    public PaymentSending Sending { get; }

    public PaymentPipeline Pipeline { get; }

    public CallerSignedTransactions Signatures { get; }

    public PaymentTracker Tracker { get; }

    public PaymentReplacer Replacer { get; }

    public PaymentStopper Stopper { get; }

    public FeeBumper FeeBumper { get; }

    public NonceGapFiller NonceGapFiller { get; }

    public StandstillWatch Standstill { get; }

    public PolicyWatch Policy { get; }

    public PaymentScreeningVerdicts Verdicts { get; }

    public AccountPoller Poller { get; }

    public AccountBalances Balances { get; }

    public OrderIntake Intake { get; }

    public PaymentCommands Desk { get; }

    public BatchSigning BatchSigning { get; }

    public BatchIntake BatchIntake { get; }

    public PayoutBatchCommands Batches { get; }

    public ExternalTransactionCommands External { get; }

    public AccountReplay Replay { get; }

    private Task<Outcome<RecoveredAccountReport>> ReplayLedgerAsync(
        ImmutableArray<WalletNote> entries,
        CancellationToken cancellationToken
    ) => Replay.ApplyLedgerEntriesAsync(entries, cancellationToken);
}
