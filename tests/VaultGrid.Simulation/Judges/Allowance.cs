namespace VaultGrid.Simulation;

/// <summary>A case in which a judge demands less than a promise says, and the words of the manual that state it.</summary>
internal sealed record Allowance(string Name, string Page, string Words)
{
    private const string RuleFiles = "docs/reference/rule-files.md";
    private const string Recovery = "docs/operate/recovery.md";
    private const string Payments = "docs/build/payments.md";
    private const string Rules = "docs/build/rules.md";

    public static readonly Allowance PartOfTotal = new(nameof(PartOfTotal), RuleFiles, "The others have only their parts");
    public static readonly Allowance NewHolderWaits = new(nameof(NewHolderWaits), RuleFiles, "A new holder has no part");
    public static readonly Allowance EighthOfTotal = new(nameof(EighthOfTotal), RuleFiles, "Up to an eighth of the total counts as spent");
    public static readonly Allowance CountedAgain = new(nameof(CountedAgain), RuleFiles, "They count it n − f times");
    public static readonly Allowance CountsLost = new(nameof(CountsLost), RuleFiles, "The node signs nothing for somewhat over a period");
    public static readonly Allowance TotalBeginsAnew = new(
        nameof(TotalBeginsAnew),
        Rules,
        "the departing holders had counted is forgotten"
    );
    public static readonly Allowance MinuteAfterLift = new(
        nameof(MinuteAfterLift),
        "docs/operate/emergencies.md",
        "within a minute of the lift"
    );
    public static readonly Allowance KeeperIsDown = new(nameof(KeeperIsDown), Payments, "Bring them back, or cancel");
    public static readonly Allowance HolderFailsWhileSigning = new(
        nameof(HolderFailsWhileSigning),
        "docs/reference/wallet.md",
        "a holder whose count it needs, fails while it is signed"
    );
    public static readonly Allowance RotationMissed = new(
        nameof(RotationMissed),
        "docs/more/domains.md",
        "a node that missed the rotation"
    );
    public static readonly Allowance GapsInTurn = new(nameof(GapsInTurn), "docs/reference/wallet.md", "Such gaps are filled in turn");
    public static readonly Allowance PolicyAtOneNode = new(
        nameof(PolicyAtOneNode),
        "docs/more/keys.md",
        "the others would sign by older rules"
    );
    public static readonly Allowance UnknownAfterRestore = new(
        nameof(UnknownAfterRestore),
        Payments,
        "Otherwise run `wallet cancel --give-up`"
    );
    public static readonly Allowance SignedBlocksOthers = new(nameof(SignedBlocksOthers), Payments, "a waiting payment can block later");
    public static readonly Allowance ChainOfPayments = new(
        nameof(ChainOfPayments),
        "docs/build/chains.md",
        "Give long chains a higher fee ceiling"
    );
    public static readonly Allowance OperatorIsNeeded = new(nameof(OperatorIsNeeded), Recovery, "so the account waits");
    public static readonly Allowance LedgerIsLost = new(
        nameof(LedgerIsLost),
        Recovery,
        "misses forgotten transactions that are mined late"
    );
    public static readonly Allowance OlderPolicyRestored = new(
        nameof(OlderPolicyRestored),
        "docs/build/backend.md",
        "restored under an older policy"
    );
    public static readonly Allowance SecondDepositId = new(nameof(SecondDepositId), Recovery, "credit the second only if their sum fits");

    public static IEnumerable<Allowance> All => typeof(Allowance).GetFields().Select(one => one.GetValue(null)).OfType<Allowance>();
}
