import Glibc
import Randomness
import Testing

@testable import Capacity

@Suite("The search for the largest load")
struct LoadScaleTests {
    private let scale = LoadScale(highest: 10, requests: 5000)

    @Test("It finds the limit of a queue, and that of a sudden jump, from any guess")
    func findsLimit() {
        var random = RandomStream(key: 1)
        for _ in 0..<300 {
            let limit: Double = 9.9 * exp(-6 * random.uniform())
            let guess: Double? = random.chance(0.2) ? nil : 20 * exp(-12 * random.uniform())
            let queue: Double = scale.limit(near: guess) { $0 / (10 - $0) * (10 - limit) / limit }
            let jump: Double = scale.limit(near: guess) { $0 <= limit ? 0.1 : 100 }
            #expect(abs(queue / limit - 1) < 0.015 && abs(jump / limit - 1) < 0.015, "\(limit): \(queue), \(jump)")
        }
    }

    @Test("It stays within the scale", arguments: [nil, 0, 1, 1e9] as [Double?])
    func ends(guess: Double?) {
        #expect(scale.limit(near: guess) { _ in 0.5 } == 10)
        #expect(scale.limit(near: guess) { _ in 2 } == 0)
    }

    @Test("A good guess needs two loads, and they are the same requests per second in another cluster")
    func sharesLoads() {
        func tried(requests: Double) -> [Float] {
            var rates: [Float] = []
            _ = LoadScale(highest: 50_000 / requests, requests: requests).limit(near: 30_000 / requests) {
                rates.append(Float($0 * requests))
                return $0 * requests / 30_000
            }
            return rates
        }
        #expect(tried(requests: 5000).count == 2 && tried(requests: 5000) == tried(requests: 3700))
    }
}
