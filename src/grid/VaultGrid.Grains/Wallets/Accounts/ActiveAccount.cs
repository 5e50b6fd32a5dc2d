using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>Wires the components of one account together, from the bottom up. Only the turns of one grain activation use them.</summary>
internal sealed class ActiveAccount
{
    public ActiveAccount(AccountServices services, FamilyLink chain, AccountState state)
    {
        var (grains, stores, keys, ledgers, requests, screenings, checkOrder, time) = services;
        Chain = chain;
        State = state;

        // The replicated ledger. Its replay needs components that append to the ledger, so the callback is bound late.
        var entries = new PayoutEntries(stores.Wallet);
        Ledger = state.Account.Parent is null ? ledgers.For(state, chain, ReplayAsync) : new ParentLedger(grains, state);
        Barrier = new LedgerBarrier(state, Ledger, entries);
        Maintenance = new AccountMaintenance(state, Ledger, Barrier);

        // Building transactions.
        var held = new HeldFunds(chain, state, stores.Deposits);
        var onChain = chain.OpenAccount(state, held);
        var terms = new AccountTerms(grains, keys.Authorities, chain, state, time);
        var gapOffers = new GapOffers(onChain, state);
        var writer = new PaymentWriter(grains, keys.Totals, chain, onChain, state, terms, held, gapOffers, time);

        // The checks that can make a payment wait.
        var screening = new PaymentScreening(screenings, onChain, state, terms, time);
        var external = new ExternalTransactions(stores.External, stores.Wallet, stores.Deposits, state);
        var finder = onChain.OpenFinder(external, new AccountPast(grains, state, Ledger));
        var externalCheck = new ExternalTransactionCheck(onChain, finder, external, state, chain.PollInterval, time);
        var checks = checkOrder.For(state, onChain, externalCheck, screening);

        // Signing, broadcasting and tracking.
        var locks = new RequestLocks();
        var results = new SigningResults(requests, onChain, state, checks);
        var dropper = new PaymentDropper(requests, onChain, state, checks, results, locks);
        var nonces = new NonceAllocator(onChain, state, checks, dropper);
        var signing = new PaymentSigning(requests, state, checks, nonces, results, dropper, locks, time);
        var finality = new FinalityCheck(chain, state, time);
        Sending = new PaymentSending(Ledger, entries, onChain, state, chain.PollInterval, time);
        Pipeline = new PaymentPipeline(state, signing, Sending);
        Signatures = new CallerSignatures(onChain, state, checks, results, Pipeline);
        Tracker = new PaymentTracker(chain, onChain, state, finality, dropper, Sending, terms);

        // Getting waiting payments moving.
        Replacer = new PaymentReplacer(onChain, state, new ReplacementWriter(chain, onChain, terms, time), dropper, Pipeline);
        FeeBumper = new FeeBumper(chain, onChain, state, Replacer);
        var fillerWriter = new FillerWriter(chain, onChain, state, terms, writer);
        GapFiller = new GapFiller(onChain, state, terms, fillerWriter, nonces, dropper, Pipeline, time);
        Policy = new PolicyWatch(state, terms, dropper, () => GapFiller.IsBackingOff, time);
        Verdicts = new PaymentVerdicts(state, terms, screening, nonces, gapOffers, dropper, Barrier, time);
        Poller = new AccountPoller(this, time);

        // Balances and single orders.
        var reserved = new ReservedFunds(chain, state, finality, time);
        Balances = new AccountBalances(chain, onChain, terms, reserved, held);
        Intake = new OrderIntake(onChain, state, reserved, writer, checks, screening, nonces);
        Desk = new AccountDesk(state, writer, Intake, Policy, Verdicts, Pipeline);

        // Batches of payouts.
        var batches = new StoredBatches(stores.Wallet, state);
        var batchWriter = new BatchWriter(grains, keys.Members, chain, onChain, state, terms, held, gapOffers, writer);
        BatchSigning = new BatchSigning(requests, state, batches, checks, signing, Sending, time);
        BatchIntake = new BatchIntake(state, batches, reserved, writer, batchWriter, checks, screening, nonces);
        Batches = new BatchDesk(state, batches, BatchIntake, BatchSigning, Policy, Verdicts, Pipeline, Replacer);

        // Recovering payments from the chain and from the ledger.
        var adopted = new AdoptedPaymentWriter(chain, state, terms, finder, dropper, time);
        var adoption = new PaymentAdoption(onChain, state, Ledger, entries, external, finder, adopted);
        External = new ExternalTransactionDesk(chain, state, Ledger, terms, external, finder, externalCheck, adoption, NewIssuer);
        var commits = new ReplayCommits(stores.Wallet, onChain, state, time);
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

    public CallerSignatures Signatures { get; }

    public PaymentTracker Tracker { get; }

    public PaymentReplacer Replacer { get; }

    public FeeBumper FeeBumper { get; }

    public GapFiller GapFiller { get; }

    public PolicyWatch Policy { get; }

    public PaymentVerdicts Verdicts { get; }

    public AccountPoller Poller { get; }

    public AccountBalances Balances { get; }

    public OrderIntake Intake { get; }

    public AccountDesk Desk { get; }

    public BatchSigning BatchSigning { get; }

    public BatchIntake BatchIntake { get; }

    public BatchDesk Batches { get; }

    public ExternalTransactionDesk External { get; }

    public AccountReplay Replay { get; }

    private Task<Outcome<RecoveredAccountReport>> ReplayAsync(ImmutableArray<WalletNote> entries, CancellationToken cancellationToken) =>
        Replay.ReplayAsync(entries, cancellationToken);
}
