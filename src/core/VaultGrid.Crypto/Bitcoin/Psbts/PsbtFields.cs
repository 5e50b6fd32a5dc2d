namespace VaultGrid.Crypto.Bitcoin;

/// <summary>The types of fields that a signer reads or writes, by the map that they stand in (BIP-174, BIP-370, BIP-371).</summary>
internal static class PsbtFields
{
    internal static class Global
    {
        public const byte Transaction = 0x00,
            ExtendedKey = 0x01,
            TransactionVersion = 0x02,
            FallbackLockTime = 0x03,
            InputCount = 0x04,
            OutputCount = 0x05,
            Modifiable = 0x06,
            Version = 0xFB;
    }

    internal static class Input
    {
        public const byte PreviousTransaction = 0x00,
            WitnessOutput = 0x01,
            PartialSignature = 0x02,
            SignatureHashType = 0x03,
            RedeemScript = 0x04,
            WitnessScript = 0x05,
            KeyOrigin = 0x06,
            FinalScript = 0x07,
            FinalWitness = 0x08,
            FundsCommitment = 0x09,
            Ripemd160 = 0x0A,
            Sha256 = 0x0B,
            Hash160 = 0x0C,
            Hash256 = 0x0D,
            PreviousId = 0x0E,
            OutputIndex = 0x0F,
            Sequence = 0x10,
            LeastTime = 0x11,
            LeastHeight = 0x12,
            TaprootSignature = 0x13,
            TaprootScriptSignature = 0x14,
            TaprootLeaf = 0x15,
            TaprootKeyOrigin = 0x16,
            TaprootInternalKey = 0x17,
            TaprootMerkleRoot = 0x18;
    }

    internal static class Output
    {
        public const byte RedeemScript = 0x00,
            WitnessScript = 0x01,
            KeyOrigin = 0x02,
            Amount = 0x03,
            Script = 0x04,
            TaprootInternalKey = 0x05,
            TaprootTree = 0x06,
            TaprootKeyOrigin = 0x07;
    }
}
