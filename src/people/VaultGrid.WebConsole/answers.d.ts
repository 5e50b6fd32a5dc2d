// Generated from ApproverAnswers.cs by `make docs`.

export interface ApprovalProgress {
  approved: NamedAdmin[];
  waiting: NamedAdmin[];
  missing: number;
  uncounted: NamedAdmin[];
  ownKeysMissing: number;
  missingBeyondTotal: number;
  hindrance?: string;
  text: string;
}

export interface CaseList {
  name: string;
  items: object[];
  next?: string;
}

export interface CaseQueueLine {
  key: string;
  name: string;
  waiting: number;
  hasMore: boolean;
  oldest?: string;
}

export interface ChangeLine {
  requestId: string;
  title: string;
  purpose: string;
  askedBy: string;
  changed: string;
  state: string;
  detail?: string;
  refiledAs?: string;
  isLost: boolean;
  isRoutine: boolean;
}

export interface Difference {
  kind: string;
  label: string;
  value: string;
}

export interface FiledProposal {
  requestId: string;
  hash: string;
  warnings: string[];
}

export interface FreezeOutcome {
  stopsSigning: boolean;
  summary: string;
  name?: string;
  confirmed?: string;
  unconfirmed?: string;
}

export interface HeldDeposit {
  hash: string;
  amount: string;
  chain: string;
  to?: string;
  senders: string;
  hearsay: object;
}

export interface InvitedPhone {
  identity: string;
  name: string;
  key: string;
}

export interface KeyNews {
  key: string;
  name: string;
  cluster: string;
  freezes?: object;
  refused?: object[];
  lost?: ChangeLine[];
  problem?: string;
}

export interface ListedPayee {
  address: string;
  name?: string;
  lists: string[];
}

export interface MaxFee {
  chain: string;
  amount: string;
}

export interface NamedAdmin {
  identity: string;
  name?: string;
  label: string;
}

export interface OwnKey {
  key: string;
  name: string;
  policyNumber: number;
  quorum: number;
  approvers: string[];
  quorumProblem?: string;
  clients: string[];
  payees?: ListedPayee[];
  prices: PriceLine[];
  phones: PhoneLine[];
  summary: SummaryLine[];
}

export interface PageProblem {
  code: string;
  detail: string;
  needs?: string;
  challenge?: string;
  time?: number;
}

export interface PhoneEnrolment {
  requestId: string;
  hash: string;
  code: string;
}

export interface PhoneLine {
  name: string;
  origin: string;
  code: string;
}

export interface PhoneLink {
  link: string;
  qrCode: string[];
}

export interface PhoneSignIn {
  token: string;
  identity: string;
  publicKey: string;
}

export interface PriceLine {
  symbol: string;
  worth: string;
  currency: string;
  day: string;
}

export interface RequestReading {
  hash: string;
  action: string;
  purpose: string;
  expires: string;
  isRead: boolean;
  policy?: string;
  headline: string;
  facts: SummaryLine[];
  changes: Difference[];
  warnings: string[];
  details: SummaryLine[];
  approvals?: ApprovalProgress;
  maxFees: MaxFee[];
  comparedBy?: string[];
  signingKey?: string;
  liftedKey?: string;
  permits: string[];
  isApprovable: boolean;
}

export interface SummaryLine {
  label: string;
  value: string;
  isWarning: boolean;
}
