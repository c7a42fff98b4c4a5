/// The style of cluster pictures. Each shard has a colour; a master is filled with it, and a replica outlined.
enum SceneStyle {
    static let text =
        Chart.Ink.allCases.map { "[data-ink=\($0.rawValue)]{--ink:var(--\($0.rawValue))}" }.joined(separator: "\n")
            + """

            .scenes{max-width:none}
            .scenes{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,22rem),1fr));column-gap:1rem;\
            margin:.75rem 0 0}
            .scenes figure{margin:0 0 1rem;display:grid;grid-template:subgrid/minmax(0,1fr);grid-row:span 4;\
            align-items:start}
            .scenes figcaption{margin-bottom:.75rem}
            .stage{background:var(--panel);border-radius:14px;padding:1rem;min-width:0}
            @media (max-width:40rem){.stage{margin:0 -.5rem!important;padding:.75rem .5rem}\
            .scenes .stage{margin-bottom:1rem!important}}
            .places,.machines,.servers{display:grid;gap:.6rem}
            .places{grid-template-columns:repeat(auto-fit,minmax(min(100%,16rem),1fr))}
            .zone{border:1px dashed var(--muted);border-radius:12px;padding:.5rem}
            .zone-name,.machine-name,.slots-name{margin:0 0 .35rem;font-size:.8rem;color:var(--muted)}
            .machines{grid-template-columns:repeat(auto-fit,minmax(min(100%,9.5rem),1fr))}
            .machine{background:var(--background);border:1px solid var(--grid);border-radius:10px;padding:.5rem;\
            min-width:0}
            .machine-name{color:var(--text);font-weight:600}
            .machine-name span{color:var(--alert);font-weight:400}
            .machine:not([data-outage=""]):not(.nowhere){border:2px dashed var(--alert)}
            .nowhere{grid-column:1/-1}
            .nowhere:not(:has(.server)){display:none}
            .servers{list-style:none;margin:0;padding:0;\
            grid-template-columns:repeat(auto-fit,minmax(min(100%,max(9rem,30%)),1fr))}
            .server{position:relative;min-width:0;padding:.4rem .6rem;border-radius:8px;border:2px solid var(--ink);\
            background:var(--background);color:var(--text);font-size:.8rem;line-height:1.35;overflow:hidden;\
            transition:background-color .25s,border-color .25s,opacity .25s}
            .server b,.server>span{display:block;overflow:hidden;text-overflow:ellipsis;white-space:nowrap}
            .server b{font-size:.9rem;white-space:normal;overflow-wrap:anywhere}
            .server b:empty{display:none}
            .server [data-text=note]{min-height:1.35em}
            .server[data-role=Master]{background:var(--ink);color:var(--background)}
            .server[data-opinion=suspected]{outline:2px dashed var(--alert);outline-offset:1px}
            .server[data-opinion=failed]{outline:2px solid var(--alert);outline-offset:1px}
            .server[data-state=frozen],.server[data-state=loading],.server[data-state=saving]{opacity:.65}
            .server[data-state=down]{background:var(--panel);color:var(--muted);border-color:var(--muted)}
            .server[data-state=down] b{text-decoration:line-through}
            .server[data-state=down]::after{content:"";position:absolute;inset:0;pointer-events:none;opacity:.45;\
            background:linear-gradient(to top right,transparent calc(50% - 1px),var(--alert) calc(50% - 1px),\
            var(--alert) calc(50% + 1px),transparent calc(50% + 1px)),\
            linear-gradient(to bottom right,transparent calc(50% - 1px),var(--alert) calc(50% - 1px),\
            var(--alert) calc(50% + 1px),transparent calc(50% + 1px))}
            .server[data-speaks=yes]{box-shadow:0 0 0 5px var(--grid)}
            .many .servers{grid-template-columns:repeat(auto-fill,minmax(6.5rem,1fr));gap:.35rem}
            .many .server{padding:.2rem .4rem;font-size:.7rem}
            .slots-name{margin:1rem 0 .35rem}
            .slots{list-style:none;display:flex;gap:3px;margin:0;padding:0}
            .slots li{flex-basis:0;min-width:0;padding:.35rem .5rem;color:var(--background);background:var(--ink);\
            font-size:.8rem;line-height:1.35;transition:background-color .25s}
            .slots li:first-child{border-radius:8px 0 0 8px}
            .slots li:last-child{border-radius:0 8px 8px 0}
            .slots li>*{display:block;overflow:hidden;text-overflow:ellipsis;white-space:nowrap}
            .slots li b{white-space:normal;overflow-wrap:anywhere}
            .slots li[data-served=no]{color:var(--alert);background:var(--background);\
            box-shadow:inset 0 0 0 2px var(--alert)}
            .slots:not(.many){container-type:inline-size;flex-wrap:wrap}
            @container (max-width:32rem){.slots:not(.many) li{flex-basis:100%;display:flex;flex-wrap:wrap;gap:0 .7rem;\
            border-radius:8px}.slots:not(.many) li>:last-child{margin-left:auto}}
            @media (max-width:40rem){.servers:not(.many *){display:flex;flex-wrap:wrap}\
            .server>span{contain:inline-size}.server:not(.many *){flex:auto;min-width:min(100%,9rem)}}
            .slots.many li{padding:.35rem 0}
            .slots.many li>*{visibility:hidden}
            """
}
