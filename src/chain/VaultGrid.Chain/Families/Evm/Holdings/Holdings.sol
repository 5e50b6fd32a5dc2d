// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

interface Token {
    function balanceOf(address holder) external view returns (uint256);
}

/// Sums balances in one eth_call. It is never deployed: its constructor returns the sum where the code would be.
/// tests/independent/compile-contracts.mjs compiles it into Holdings.bin.
contract Holdings {
    /// The zero address stands for the chain's coin.
    constructor(Token token, address[] memory holders) {
        uint256 sum;
        for (uint256 i = 0; i < holders.length; i++) {
            sum += address(token) == address(0) ? holders[i].balance : token.balanceOf(holders[i]);
        }

        // Code must not begin with 0xEF (EIP-3541), so a word of zeros comes first.
        assembly {
            mstore(0, 0)
            mstore(32, sum)
            return(0, 64)
        }
    }
}
