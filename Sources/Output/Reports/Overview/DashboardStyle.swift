/// The style of an overview's page. A status sets `--tone`, and words repeat whatever a colour shows.
enum DashboardStyle {
    static let text = """
        main.drawn:has(.dashboard){max-width:68rem}
        main.drawn article>.dashboard{max-width:none;margin-bottom:2rem;print-color-adjust:exact}
        .down{--tone:var(--alert)}.warn,.close{--tone:var(--second)}.ok{--tone:var(--third)}
        .unknown,.none{--tone:var(--muted)}.neutral{--tone:var(--first)}
        .dashboard p{margin:.4rem 0;overflow-wrap:anywhere}
        .muted{color:var(--muted);font-size:.88rem}
        .verdict{background:var(--tone);color:var(--background);border-radius:14px;padding:1.1rem 1.4rem}
        .verdict h1{margin:.2rem 0 .4rem;font-size:clamp(1.3rem,1rem + 1.4vw,2rem)}
        .notice{border-left:4px solid var(--tone);padding:.1rem 1rem;margin:1rem 0}
        .tiles,.events,.limits,.worker ul{list-style:none;margin:0;padding:0}
        .tiles{display:grid;grid-template-columns:repeat(auto-fit,minmax(9rem,1fr));gap:.75rem;margin:1rem 0}
        .tiles li{background:var(--panel);border-top:4px solid var(--tone);border-radius:10px;padding:.6rem .9rem}
        .tiles b{display:block;color:var(--tone);font-size:clamp(1.05rem,2.5vw,1.3rem)}
        .tiles span{color:var(--muted);font-size:.85rem}
        .cards{display:flex;flex-wrap:wrap;gap:.75rem;margin-top:1rem}
        .card{flex:1 1 17rem;min-width:0;background:var(--panel);border-radius:14px;padding:1rem 1.2rem}
        .card+.card{flex:3 1 30rem}
        .card h2{margin:0 0 .6rem;font-size:1rem}
        .dashboard .figure{font-size:2.4rem;line-height:1.1;font-weight:700;color:var(--tone);margin-bottom:.8rem}
        .ticks{display:grid;grid-template-columns:1fr 2fr 2fr 2fr 1fr;text-align:center;color:var(--muted);\
        font-size:.75rem;margin:.3rem 0 .8rem}
        .ticks>*{min-width:0}.ticks>:first-child{text-align:left}.ticks>:last-child{direction:rtl;text-align:right}
        .card code{white-space:nowrap}
        .track{display:block;position:relative;height:.8rem;border-radius:4px;background:var(--grid)}
        .track i{display:block;height:100%;min-width:3px;border-radius:4px;background:var(--tone)}
        .track .endless{background:repeating-linear-gradient(120deg,var(--tone) 0 8px,transparent 8px 11px)}
        .track u{position:absolute;top:-3px;bottom:-3px;border-left:2px solid var(--text)}
        .badge{flex:none;background:var(--tone);color:var(--background);border-radius:5px;padding:.05rem .45rem;\
        font-size:.75rem;white-space:nowrap}
        .status{display:flex;align-items:baseline;gap:.1rem .5rem}
        .event .status{flex-wrap:wrap}
        .status code{color:var(--muted);font-size:.8rem}
        .areas,.workers{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,10.5rem),1fr));gap:.5rem}
        .areas>.workers{grid-column:1/-1}
        .area,.worker{border:1px solid var(--muted);border-radius:10px;padding:.2rem .5rem .5rem;min-width:0}
        .area{border-style:dashed}
        .worker{background:var(--background)}
        .area.down,.worker.down,.worker.warn{border:2px solid var(--tone)}
        .area>p,.worker>p{display:flex;flex-wrap:wrap;gap:.1rem .4rem;font-size:.8rem;font-weight:600}
        .worker>p{font-weight:400}
        .worker li{border:2px solid var(--first);border-radius:6px;padding:.1rem .4rem;margin-top:.25rem;\
        font-size:.8rem;overflow-wrap:anywhere}
        .worker .master{background:var(--first);color:var(--background)}
        .events>li{border-bottom:1px solid var(--grid);padding:.5rem 0}
        .event{display:grid;grid-template-columns:1fr 1fr;gap:0 1.5rem;align-items:center}
        .event>*{min-width:0}
        .bar{display:grid;grid-template-columns:2.6rem 1fr 7.2rem;gap:.5rem;align-items:center;font-size:.85rem;\
        margin:.25rem 0}
        .bar>span:first-child{color:var(--muted)}
        .limits .bar{display:block}
        .replay .places{grid-template-columns:repeat(auto-fit,minmax(min(100%,12rem),1fr))}
        .dashboard summary{color:var(--first)}
        .fixes{padding-left:1.4rem}
        .fixes>li{margin-bottom:1rem}
        .fixes>li::marker{font-weight:700}
        .dashboard pre{white-space:pre-wrap;overflow-wrap:anywhere;border-radius:8px;font-size:.85rem}
        .copy{float:right;margin-left:.5rem;font:.8rem system-ui,sans-serif;padding:.3rem .7rem;border-radius:6px;\
        border:1px solid var(--muted);background:var(--background);color:var(--text);cursor:pointer;user-select:none}
        @media screen and (max-width:40rem){.event{display:block}.card,.verdict{padding:.9rem}}
        @media print{.replay,.copy{display:none}.card,.events>li,.fixes>li,.tiles{break-inside:avoid}\
        h2{break-after:avoid}main{padding:0}}
        """

    static let script = PageScript(
        #"""
        document.querySelectorAll('.dashboard pre > code').forEach(code => {
          const button = Object.assign(document.createElement('button'), {className: 'copy', textContent: 'Copy'});
          button.addEventListener('click', async () => {
            getSelection().selectAllChildren(code);
            // The clipboard API is missing on pages that are served without TLS. The text then stays selected.
            const copied = await navigator.clipboard?.writeText(code.textContent + '\n').then(() => true, () => false);
            button.textContent = copied ? 'Copied' : 'Selected';
          });
          code.before(button);
        });
        addEventListener('beforeprint', () => {
          document.querySelectorAll('.dashboard details:not(.replay)').forEach(details => { details.open = true; });
        });
        """#)
}
