import Capacity
import Documents
import Sizing
import Statistics
package import SystemModel
import Wording

extension Purchasing.Prices {
    package func number(_ amount: Double) -> String {
        amount < 100 && amount != amount.rounded() ? Digits.fixed(amount, 2) : Phrase.amount(amount)
    }

    package func money(_ amount: Double) -> String { number(amount) + (currency.map { " \($0)" } ?? "") }

    /// "It costs 420 EUR a month more: 1,200 EUR in all."
    package func sentence(total: Double, added: Double) -> String {
        guard added != 0 else { return "The cost stays at \(money(total)) a month." }
        return "It costs \(money(added.magnitude)) a month \(added > 0 ? "more" : "less"): \(money(total)) in all."
    }
}
