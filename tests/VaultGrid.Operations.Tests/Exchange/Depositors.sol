// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

/// Pays as exchanges and multisig wallets do: no transaction shows the payee.
contract Forwarder {
    function forward(address payable to) public payable {
        to.transfer(msg.value);
    }

    function forwardAndRevert(address payable to) external payable {
        forward(to);
        revert();
    }

    /// The transaction succeeds, and its trace shows a payment that was undone.
    function pretend(address payable to) external payable {
        try this.forwardAndRevert{value: msg.value}(to) {} catch {}
    }
}

contract OddToken {
    mapping(address => uint256) public balanceOf;

    event Transfer(address indexed from, address indexed to, uint256 amount);

    /// Keeps a hundredth.
    function pay(address to, uint256 amount) external {
        balanceOf[to] += amount - amount / 100;
        balanceOf[address(this)] += amount / 100;
        emit Transfer(msg.sender, address(this), amount / 100);
        emit Transfer(msg.sender, to, amount - amount / 100);
    }

    /// Fails without reverting.
    function transfer(address, uint256) external pure returns (bool) {
        return false;
    }

    /// Moves nothing: a transfer of 0, one from the address to itself, and the event of a collectible.
    function noise(address to, uint256 amount) external {
        emit Transfer(msg.sender, to, 0);
        emit Transfer(to, to, amount);
        bytes32 topic = Transfer.selector;
        assembly {
            log4(0, 0, topic, caller(), to, amount)
        }
    }
}
